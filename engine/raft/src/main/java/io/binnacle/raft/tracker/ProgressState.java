package io.binnacle.raft.tracker;

/** How a leader replicates to a member. */
public enum ProgressState {
    /** The match point is unknown; one append is sent per heartbeat interval to find it. */
    PROBE("StateProbe"),
    /** The logs match; appends are pipelined up to the in-flight limits. */
    REPLICATE("StateReplicate"),
    /** The member needs compacted entries; replication is paused until it has received a snapshot. */
    SNAPSHOT("StateSnapshot");

    private final String label;

    ProgressState(String label) {
        this.label = label;
    }

    /** The name in logs. */
    public String label() {
        return label;
    }
}
