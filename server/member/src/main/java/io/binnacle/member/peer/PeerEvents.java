package io.binnacle.member.peer;

/**
 * Hears what is to be counted about other members. Called on any event loop and on the consensus agent's thread; must
 * not block.
 */
public interface PeerEvents {

    /** Hears nothing. */
    PeerEvents NONE = new PeerEvents() {};

    /** A member became reachable, or is no longer. */
    default void active(long id, boolean active) {}

    /** Messages went out: their length in bytes. */
    default void sent(long to, long bytes) {}

    /** A message came in: its length in bytes; link heartbeats come from 0. */
    default void received(long from, long bytes) {}

    /** A message could not be sent. */
    default void sendFailed(long to) {}

    /**
     * A message could not be read or taken; from a member (its id in hexadecimal), or an address where that is not
     * known.
     */
    default void receiveFailed(String from) {}

    /** A smoothed round trip in nanoseconds. */
    default void roundTrip(long to, long nanos) {}

    /** The sending of a snapshot begins. */
    default void snapshotSending(long to) {}

    /** It has ended. */
    default void snapshotSent(long to, boolean delivered, long nanos) {}

    /** The receiving of a snapshot begins; from a member, its id in hexadecimal. */
    default void snapshotReceiving(String from) {}

    /** It has ended. */
    default void snapshotReceived(String from, boolean whole, long nanos) {}

    /** A snapshot was refused before it began. */
    default void snapshotRefused(String from) {}
}
