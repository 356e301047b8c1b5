package io.binnacle.member.transport;

/** Creates the transport once the member's identity is known from its log or its configuration. */
@FunctionalInterface
public interface TransportFactory {

    /** For a member with no peers. */
    TransportFactory NONE = (memberId, clusterId) -> new NoTransport();

    /** Creates the transport for the given member and cluster. It must be connected before use. */
    Transport open(long memberId, long clusterId);
}
