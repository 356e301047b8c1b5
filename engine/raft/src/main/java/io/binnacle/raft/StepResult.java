package io.binnacle.raft;

/** The result of processing an input. Anything but {@link #OK} means the input had no effect. */
public enum StepResult {
    OK("ok"),
    /** There is no leader, a transfer is in progress, or this leader is no longer a member. */
    PROPOSAL_DROPPED("raft proposal dropped"),
    /** A peer sent a local-only message. */
    LOCAL_MESSAGE("raft: cannot step raft local message"),
    /** A response came from a non-member. */
    PEER_NOT_FOUND("raft: cannot step as peer not found"),
    /** The leader holds this member's acknowledgement of entries that its log lacks. The member must not go on. */
    LOG_LOST("raft: the log has lost entries that this member acknowledged");

    private final String text;

    StepResult(String text) {
        this.text = text;
    }

    /** etcd's error message for this result. */
    public String text() {
        return text;
    }
}
