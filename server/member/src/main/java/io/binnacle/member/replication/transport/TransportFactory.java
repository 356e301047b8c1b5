package io.binnacle.member.replication.transport;

/** Creates the transport once the member's identity is known from its log or its configuration. */
@FunctionalInterface
public interface TransportFactory {

    /** For a member with no peers. */
    TransportFactory NONE = (memberId, clusterId, inbox) -> new NoTransport();

    /** Creates the transport for the given member and cluster. It passes what it receives to the inbox. */
    Transport open(long memberId, long clusterId, TransportInbox inbox);
}
