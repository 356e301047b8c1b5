package io.binnacle.raft.confchange;

/** The type of change to a member. The numbers match raftpb.ConfChangeType. */
public enum ConfChangeType {
    ADD_NODE(0, "ConfChangeAddNode"),
    REMOVE_NODE(1, "ConfChangeRemoveNode"),
    /** A no-op for Raft; lets the application update its own state in log order. */
    UPDATE_NODE(2, "ConfChangeUpdateNode"),
    ADD_LEARNER_NODE(3, "ConfChangeAddLearnerNode");

    private final int number;
    private final String label;

    ConfChangeType(int number, String label) {
        this.number = number;
        this.label = label;
    }

    /** The wire number. */
    public int number() {
        return number;
    }

    /** The name in logs. */
    public String label() {
        return label;
    }

    static ConfChangeType ofNumber(long number) {
        for (ConfChangeType each : values()) {
            if (each.number == number) return each;
        }
        throw new MalformedChange("unknown conf change type " + number);
    }
}
