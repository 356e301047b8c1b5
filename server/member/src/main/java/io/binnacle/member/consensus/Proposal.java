package io.binnacle.member.consensus;

import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Completion;

/**
 * A command on its way into the log.
 *
 * @param id the request id inside the entry, by which its outcome finds back
 * @param entry the entry's data
 * @param deadlineNanos when to stop waiting, on the monotonic clock; {@link #PATIENT}: never
 * @param term the only term in which it may enter the log, and only that of this member as leader; {@link #ANY_TERM}:
 *     it does not matter
 * @param completion who waits
 */
record Proposal(long id, Bytes entry, long deadlineNanos, long term, Completion completion) {

    /** The deadline of those who wait until they are told, or give up by themselves. */
    static final long PATIENT = Long.MAX_VALUE;

    /** The term of those that any leader may take. */
    static final long ANY_TERM = 0;

    /** One that any leader may take. */
    Proposal(long id, Bytes entry, long deadlineNanos, Completion completion) {
        this(id, entry, deadlineNanos, ANY_TERM, completion);
    }

    /** Whether the deadline has passed. */
    boolean isOver(long nowNanos) {
        return deadlineNanos != PATIENT && deadlineNanos - nowNanos <= 0;
    }
}
