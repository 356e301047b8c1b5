package io.binnacle.member.replication.transport;

import io.binnacle.raft.Message;
import java.util.List;

/**
 * Sends messages to the other members. Non-blocking: a message that cannot be queued is dropped, which Raft tolerates,
 * and reported through {@link TransportInbox#unreachable}. Called only by the consensus agent, except for
 * the thread-safe {@link #removeAll} and {@link #activeSince}.
 */
public interface Transport {

    /** Sends non-snapshot messages, preserving their order per recipient. Messages to unknown members are dropped. */
    void send(List<Message> messages);

    /** Whether to send this member a proposal now. Raft repeats no dropped proposal, so it had better wait. */
    default boolean takesProposals(long id) {
        return true;
    }

    /**
     * Sends a snapshot message followed by its database, at a bounded rate and on another thread. The outcome is
     * reported through {@link TransportInbox#snapshotSent}. The source is always closed afterwards.
     */
    void sendSnapshot(Message message, SnapshotSource database);

    /** Adds a peer; does nothing if it is already known. */
    void addPeer(long id, List<String> peerUrls);

    void updatePeer(long id, List<String> peerUrls);

    /** Disconnects and removes a peer. */
    void removePeer(long id);

    /** Disconnects and removes all peers. Thread-safe. */
    void removeAll();

    /**
     * The clock time, in nanoseconds, since which a member has been continuously reachable; {@link #INACTIVE} if it is
     * unreachable. Thread-safe.
     */
    long activeSince(long id);

    /** Returned for an unreachable member. */
    long INACTIVE = Long.MAX_VALUE;
}
