package io.binnacle.raft.quorum;

/** The current result of a vote. */
public enum VoteResult {
    PENDING("VotePending"),
    /** A quorum of yes votes is no longer possible. */
    LOST("VoteLost"),
    /** A quorum has voted yes. */
    WON("VoteWon");

    private final String label;

    VoteResult(String label) {
        this.label = label;
    }

    /** The name in logs. */
    public String label() {
        return label;
    }
}
