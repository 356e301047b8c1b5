package io.binnacle.member.safety.autopilot.membership;

/**
 * What a leader has seen of one member in its term. Only time in which the leader itself was running counts.
 *
 * @param silentNanos for how long it has not answered
 * @param steadyNanos for how long it has kept up without a break
 * @param waitedNanos how long ago it first caught up, if it has not been away since
 */
record MemberActivity(long silentNanos, long steadyNanos, long waitedNanos) {

    static final MemberActivity NEW = new MemberActivity(0, 0, 0);

    /**
     * The activity one sample later.
     *
     * @param answered whether it has answered since Raft last checked its quorum, which it does every election timeout
     * @param current whether it has stored all that was committed at the previous sample
     */
    MemberActivity after(long stepNanos, long electionNanos, boolean answered, boolean current) {
        long silent = answered ? 0 : silentNanos + stepNanos;
        if (silent >= electionNanos) return new MemberActivity(silent, 0, 0);
        return new MemberActivity(
                silent,
                current ? steadyNanos + stepNanos : 0,
                current || waitedNanos > 0 ? waitedNanos + stepNanos : 0);
    }
}
