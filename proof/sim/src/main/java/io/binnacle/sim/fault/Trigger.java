package io.binnacle.sim.fault;

import io.binnacle.raft.Entry;
import io.binnacle.raft.Message;
import org.jspecify.annotations.Nullable;

/** A message that opens a window of a few milliseconds, which a fault that comes by the clock rarely hits. */
enum Trigger {
    /** A change of the members is forwarded or replicated. */
    CHANGE,
    /** A database is sent. */
    SNAPSHOT,
    /** A vote is granted, so a term is about to begin. */
    VOTE,
    /** A follower refuses entries, so its log is about to be repaired. */
    REPAIR,
    /** A leader tells its heir to campaign. */
    HAND_OVER;

    /** The trigger that a message gives, or null. */
    static @Nullable Trigger of(Message message) {
        return switch (message.type()) {
            case APP, PROP -> message.entries().stream().anyMatch(Entry::changesMembership) ? CHANGE : null;
            case SNAP -> SNAPSHOT;
            case VOTE_RESP -> message.reject() ? null : VOTE;
            case APP_RESP -> message.reject() ? REPAIR : null;
            case TIMEOUT_NOW -> HAND_OVER;
            default -> null;
        };
    }
}
