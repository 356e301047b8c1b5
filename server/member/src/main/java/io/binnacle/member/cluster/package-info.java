/**
 * A member's cluster duties other than log replication: membership changes and their safety checks, peer-port requests
 * to the leader or to all members, the cluster version, and hash checks.
 *
 * <p>Entry points: {@code Reconfiguration}, {@code LeaderLeases}, the agents {@code VersionMonitor} and
 * {@code HashMonitor}, {@code AutoCompactor}, and {@code PeerHttp} for inbound peer requests. Whatever a leader does
 * periodically is a task of a {@code LeaderDuty}. Outbound requests go
 * through the {@code OtherMembers} interface so that a simulator can serve them in-process. Agents run on the core
 * thread; every other class documents the thread of its callbacks. The package depends on the {@code rpc} interfaces,
 * but not on sockets or gRPC services.
 */
@NullMarked
package io.binnacle.member.cluster;

import org.jspecify.annotations.NullMarked;
