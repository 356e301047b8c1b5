package io.binnacle.member.consensus;

/** Makes what carries messages once it is known who this member is: its log says so, or its configuration. */
@FunctionalInterface
public interface TransportFactory {

    /** For a member that has nobody to talk to. */
    TransportFactory NONE = (memberId, clusterId) -> new NoTransport();

    /** Makes the transport of this member of this cluster; it is connected before it is used. */
    Transport open(long memberId, long clusterId);
}
