/**
 * A member's duties toward its cluster besides the log: changes of the membership and what forbids them, what is asked
 * of the leader or of all members over the peer port, the cluster version, the comparison of hashes.
 *
 * <p>Entry points: {@code Reconfiguration}, {@code LeaderLeases}, the agents {@code VersionMonitor},
 * {@code HashMonitor} and {@code AutoCompactor}, and {@code PeerHttp} for what others ask of this member. What it asks
 * of others goes through the port {@code OtherMembers}, so that a simulator can answer in the process. Agents belong to
 * the core thread; all else says on which thread it calls back. It knows the ports of {@code rpc}, no socket, and no
 * gRPC service.
 */
@NullMarked
package io.binnacle.member.cluster;

import org.jspecify.annotations.NullMarked;
