package io.binnacle.member.replication.transport;

import java.util.List;

/**
 * A process that has dialled this member's peer port to receive Raft messages. It may belong to another cluster.
 *
 * @param id its member id
 * @param to the member that it expects at this address
 * @param peerUrls where it says that it can be reached
 */
public record DiallingPeer(long id, long clusterId, long to, List<String> peerUrls) {}
