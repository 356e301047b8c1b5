/**
 * etcd's peer protocol: streams, pipeline, snapshots and probes over HTTP/1.1.
 *
 * <p>Entry points: {@code RaftTransport} carries Raft messages, {@code PeerRoutes} handles inbound requests, and
 * {@code PeerRequests} makes all smaller requests. Each member reads from the streams it dials and writes to the
 * streams its peers dial. A {@code PeerLink} and its readers, pipeline and probes are confined to one event loop, and a
 * writer is confined to its connection's loop. The consensus agent reaches both through bounded queues and wakes each
 * at most once per batch. Received snapshots are written to disk off the event loops. This package must not depend on
 * Raft's message semantics or on snapshot contents.
 */
@NullMarked
package io.binnacle.member.replication.transport.http;

import org.jspecify.annotations.NullMarked;
