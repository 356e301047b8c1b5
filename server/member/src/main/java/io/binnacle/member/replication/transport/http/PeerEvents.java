package io.binnacle.member.replication.transport.http;

/** A listener for peer metrics. Called on any event loop and on the consensus agent's thread; must not block. */
public interface PeerEvents {

    /** A member became reachable or unreachable. */
    default void active(long id, boolean active) {}

    /** Messages totalling this many bytes were sent. */
    default void sent(long to, long bytes) {}

    /** A message of this many bytes was received. Link heartbeats have sender 0. */
    default void received(long from, long bytes) {}

    default void sendFailed(long to) {}

    /**
     * A message could not be read or accepted. The sender is a hexadecimal member id, or an address if the id is
     * unknown.
     */
    default void receiveFailed(String from) {}

    /** Reports the smoothed round-trip time, in nanoseconds. */
    default void roundTrip(long to, long nanos) {}

    /** An outgoing snapshot transfer started. */
    default void snapshotSending(long to) {}

    /** An outgoing snapshot transfer ended. */
    default void snapshotSent(long to, boolean delivered, long nanos) {}

    /** An incoming snapshot transfer started. The sender is a hexadecimal member id. */
    default void snapshotReceiving(String from) {}

    /** An incoming snapshot transfer ended. */
    default void snapshotReceived(String from, boolean whole, long nanos) {}

    /** A snapshot was rejected before its transfer started. */
    default void snapshotRefused(String from) {}
}
