package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.member.state.config.Pod;
import java.util.Optional;
import java.util.function.Consumer;

/** What the API server has said about the StatefulSet. */
public sealed interface Scale {

    /**
     * It has answered.
     *
     * @param replicas how many pods there should be
     * @param pods how many exist, including those that are stopping
     * @param ready how many of those pass their readiness probe
     * @param nextPeerUrl the peer URL in the template to which the pods are rolled, if it shows one
     * @param claims whether a volume claim, or another lasting volume, may bring a pod's data to its successor
     */
    record Known(int replicas, int pods, int ready, Optional<String> nextPeerUrl, boolean claims) implements Scale {

        /** With claims, and without ready pods or a template. */
        public Known(int replicas, int pods) {
            this(replicas, pods, 0, Optional.empty(), true);
        }

        /**
         * The size that a pod's cluster should have. A rollout that turns TLS for peers on or off ends at its first
         * pod, which stays out. Two voters cannot spare one, so that pod leaves first.
         */
        Known seenBy(Pod pod) {
            boolean changesScheme = nextPeerUrl.isPresent() && !pod.sharesScheme(nextPeerUrl.get());
            return replicas == 2 && changesScheme ? new Known(1, pods, ready, nextPeerUrl, claims) : this;
        }
    }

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

    /** Whether the cluster is to go on, although a pod's data ends with the pod. */
    default boolean isEphemeral() {
        return this instanceof Known known && known.replicas() > 0 && !known.claims();
    }

    /** Whether this pod is to leave the cluster. With no replicas the cluster only pauses, and nobody leaves. */
    default boolean excludes(int ordinal) {
        return this instanceof Known known && known.replicas() > 0 && ordinal >= known.replicas();
    }
}
