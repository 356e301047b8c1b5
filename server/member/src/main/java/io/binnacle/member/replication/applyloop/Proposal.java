package io.binnacle.member.replication.applyloop;

import io.binnacle.base.Bytes;
import io.binnacle.member.state.commands.Completion;

/**
 * A command proposed to the log.
 *
 * @param id the request id in the entry, used to route the outcome back
 * @param entry the entry's data
 * @param deadlineNanos deadline on the monotonic clock; {@link #PATIENT} for none
 * @param term the proposal may be appended only while this member is the leader in this term;
 *     {@code Leadership.ANY_TERM} for no restriction
 * @param completion receives the outcome
 */
public record Proposal(long id, Bytes entry, long deadlineNanos, long term, Completion completion) {

    /** No deadline: the caller waits for the outcome or cancels on its own. */
    public static final long PATIENT = Long.MAX_VALUE;

    public boolean isOver(long nowNanos) {
        return deadlineNanos != PATIENT && deadlineNanos - nowNanos <= 0;
    }
}
