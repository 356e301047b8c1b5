package io.binnacle.member.consensus;

/**
 * Who leads, as this member knows it. Immutable.
 *
 * @param leader id of the leader, 0 if none is known
 * @param local whether that is this member
 * @param term this member's term
 * @param soleVoter whether this member is the only one with a vote and has committed in its term: nothing is committed
 *     without it
 */
public record Leadership(long leader, boolean local, long term, boolean soleVoter) {

    static final Leadership NONE = new Leadership(0, false, 0, false);

    /** Whether this member leads and needs nobody for that. */
    public boolean leadsAlone() {
        return local && soleVoter;
    }
}
