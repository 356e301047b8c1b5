/**
 * Talking to the other members as etcd does: streams, pipeline, snapshots and probes over HTTP/1.1.
 *
 * <p>Entry points: {@link io.binnacle.member.peer.RaftTransport}, which carries raft's messages,
 * {@link io.binnacle.member.peer.PeerRoutes}, which answers other members, and
 * {@link io.binnacle.member.peer.PeerRequests} for all smaller questions. Each member reads from streams that it dials
 * and writes into those that were dialled here. A {@link io.binnacle.member.peer.PeerLink} with its readers, pipeline
 * and probes belongs to one event loop; a writer belongs to the loop of the connection it writes into; the consensus
 * agent reaches both through bounded queues and wakes each at most once a batch. Files of received snapshots are
 * written off the loops. What raft makes of messages and what snapshots hold must not be known here.
 */
@NullMarked
package io.binnacle.member.peer;

import org.jspecify.annotations.NullMarked;
