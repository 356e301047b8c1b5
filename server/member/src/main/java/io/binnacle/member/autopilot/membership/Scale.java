package io.binnacle.member.autopilot.membership;

import java.util.function.Consumer;

/** What the API server has said about the StatefulSet. */
public sealed interface Scale {

    /**
     * It has answered.
     *
     * @param replicas how many pods there should be
     * @param pods how many exist, including those that are stopping
     */
    record Known(int replicas, int pods) implements Scale {}

    /** Nothing is known, so no pod is included and none is excluded. */
    record Unknown(String why) implements Scale {
        static final Scale UNREAD = new Unknown("it has not been read");
    }

    /** Reads the StatefulSet. Never blocks, and calls back once, on any thread, within a few seconds. */
    @FunctionalInterface
    interface Source {
        /** For a member outside a StatefulSet. */
        Source NONE = then -> then.accept(Unknown.UNREAD);

        void read(Consumer<Scale> then);
    }

    default boolean includes(int ordinal) {
        return this instanceof Known known && ordinal < known.replicas();
    }

    /** Whether this pod is to leave the cluster. With no replicas the cluster only pauses, and nobody leaves. */
    default boolean excludes(int ordinal) {
        return this instanceof Known known && known.replicas() > 0 && ordinal >= known.replicas();
    }
}
