package io.binnacle.member.consensus;

import io.binnacle.raft.Message;
import java.util.List;

/**
 * What carries messages to the other members. Nothing here blocks: a message for which there is no room is dropped,
 * which the core stands, and reported through {@link TransportInbox#unreachable}. Only the consensus agent calls it,
 * but for {@link #activeSince}.
 */
public interface Transport {

    /** Sets who hears of what arrives; once, before anything else. */
    void connect(TransportInbox inbox);

    /**
     * Sends messages, in this order for each receiver; none of them is a snapshot. A message to an unknown member is
     * dropped.
     */
    void send(List<Message> messages);

    /**
     * Sends a snapshot message with the database behind it, at a bounded rate and off this thread; how it went comes
     * back through {@link TransportInbox#snapshotSent}. The source is closed in the end, whatever happens.
     */
    void sendSnapshot(Message message, SnapshotSource database);

    /** Begins to talk to a member; known ones are left as they are. */
    void addPeer(long id, List<String> peerUrls);

    /** A member is reached elsewhere from now on. */
    void updatePeer(long id, List<String> peerUrls);

    /** Ends talking to a member. */
    void removePeer(long id);

    /** Ends talking to all. Safe for all threads. */
    void removeAll();

    /**
     * Since when a member has been reachable without a break, in the clock's nanoseconds; {@link #INACTIVE} while it is
     * not. Safe for all threads.
     */
    long activeSince(long id);

    /** Said of a member that does not answer. */
    long INACTIVE = Long.MAX_VALUE;
}
