package io.binnacle.member.replication.transport;

import io.binnacle.raft.Message;

/**
 * Tells a leader that has just begun from one that is only back in touch, even if both have the same id and term. How
 * far this member's log matches is known only in a leader's memory. Until a leader has learnt that, its heartbeats have
 * no commit index, and it offers entries from before its own term, or a snapshot. Core thread only.
 */
public final class Acquaintance {
    private boolean known;
    private long strangers;

    /** Takes each message from a peer. */
    public void heard(Message message) {
        boolean stranger = switch (message.type()) {
            case HEARTBEAT -> message.commit() == 0;
            case APP -> message.logTerm() < message.term();
            case SNAP -> true;
            default -> !known;
        };
        if (stranger && known) strangers++;
        known = !stranger;
    }

    /** Whether the leader that was heard last has had an answer from this member. */
    public boolean isKnown() {
        return known;
    }

    /** How often a leader that knew this member was followed by one that may not. */
    public long strangers() {
        return strangers;
    }
}
