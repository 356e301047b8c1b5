package io.binnacle.raft;

/** A member's current role (thesis §3.3), including the pre-candidate role of §9.6. */
public enum Role {
    /** Responds to leaders and candidates. */
    FOLLOWER("StateFollower"),
    /** Asks for votes in a new term. */
    CANDIDATE("StateCandidate"),
    /** Replicates its log. */
    LEADER("StateLeader"),
    /** Checks whether it could win an election, without changing its term. */
    PRE_CANDIDATE("StatePreCandidate");

    private final String label;

    Role(String label) {
        this.label = label;
    }

    /** The name in logs. */
    public String label() {
        return label;
    }
}
