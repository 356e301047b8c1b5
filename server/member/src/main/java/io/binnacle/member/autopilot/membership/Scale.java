package io.binnacle.member.autopilot.membership;

import java.util.function.Consumer;

/**
 * What the API server has said about the StatefulSet.
 *
 * @param replicas how many pods it should have; 0 if that is not known
 * @param pods how many exist, including those that are stopping
 * @param failure why nothing is known; empty otherwise
 */
public record Scale(int replicas, int pods, String failure) {

    static final Scale UNKNOWN = failed("it has not been read");

    /** Reads the StatefulSet. Never blocks, and calls back once, on any thread, within a few seconds. */
    @FunctionalInterface
    public interface Source {
        /** For a member outside a StatefulSet. */
        Source NONE = then -> then.accept(UNKNOWN);

        void read(Consumer<Scale> then);
    }

    public static Scale failed(String why) {
        return new Scale(0, 0, why);
    }

    boolean includes(int ordinal) {
        return ordinal >= 0 && ordinal < replicas;
    }

    /** Whether this pod is to leave the cluster. With no replicas the cluster only pauses, and nobody leaves. */
    boolean excludes(int ordinal) {
        return replicas > 0 && ordinal >= replicas;
    }
}
