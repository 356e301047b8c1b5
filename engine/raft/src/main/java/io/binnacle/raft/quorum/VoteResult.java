package io.binnacle.raft.quorum;

/** The current result of a vote. */
public enum VoteResult {
    PENDING,
    /** A quorum of yes votes is no longer possible. */
    LOST,
    /** A quorum has voted yes. */
    WON
}
