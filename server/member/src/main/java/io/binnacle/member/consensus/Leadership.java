package io.binnacle.member.consensus;

/**
 * This member's view of the leadership. Immutable.
 *
 * @param leader the leader's id, 0 if unknown
 * @param local whether this member is the leader
 * @param term this member's term
 * @param soleVoter whether this member is the only voter and has committed an entry in its term, so that nothing can
 *     commit without it
 */
public record Leadership(long leader, boolean local, long term, boolean soleVoter) {

    static final Leadership NONE = new Leadership(0, false, 0, false);

    /** Whether this member is the leader and the sole voter. */
    public boolean leadsAlone() {
        return local && soleVoter;
    }

    /** Runs at every commit. A record's own {@code equals} is slow until the optimizing compiler has taken it. */
    boolean sameAs(Leadership other) {
        return leader == other.leader && local == other.local && term == other.term && soleVoter == other.soleVoter;
    }
}
