/**
 * A member's work beside the log: membership changes, requests to the leader, versions, compaction and hand-overs.
 *
 * <p>Whatever runs periodically is a {@code Duty} on the core thread; every other class names the thread of its
 * callbacks. {@code PeerHttp} takes the peers' requests. The package knows no sockets and no gRPC services.
 */
@NullMarked
package io.binnacle.member.replication.cluster;

import org.jspecify.annotations.NullMarked;
