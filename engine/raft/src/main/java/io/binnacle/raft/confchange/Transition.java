package io.binnacle.raft.confchange;

/** How a change uses joint consensus. The numbers match raftpb.ConfChangeTransition. */
public enum Transition {
    /** Joint only if more than one member changes, and left automatically. */
    AUTO(0, "ConfChangeTransitionAuto"),
    /** Always joint, and left automatically. */
    JOINT_IMPLICIT(1, "ConfChangeTransitionJointImplicit"),
    /** Always joint, and left when an empty change is proposed. */
    JOINT_EXPLICIT(2, "ConfChangeTransitionJointExplicit");

    private final int number;
    private final String label;

    Transition(int number, String label) {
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

    static Transition ofNumber(long number) {
        for (Transition each : values()) {
            if (each.number == number) return each;
        }
        throw new MalformedChange("unknown transition " + number);
    }
}
