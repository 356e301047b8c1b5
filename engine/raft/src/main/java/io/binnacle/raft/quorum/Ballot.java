package io.binnacle.raft.quorum;

/** The votes received so far. */
@FunctionalInterface
public interface Ballot {

    /** A member's vote. */
    enum Vote {
        /** No response yet. */
        MISSING,
        YES,
        NO
    }

    /** The vote of one member. */
    Vote of(long id);
}
