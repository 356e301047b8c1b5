package io.binnacle.archive.history;

import io.binnacle.base.Bytes;
import java.util.function.Predicate;

/**
 * The keys to look at.
 *
 * @param keys picks them
 * @param shape how they were named
 * @param kubernetesPrefix the API server's prefix, ending in a slash
 */
public record Scope(Predicate<Bytes> keys, Shape shape, String kubernetesPrefix) {

    /** How keys are named. */
    public enum Shape {
        KEY,
        /** A prefix or another range. */
        RANGE,
        NAMESPACE
    }
}
