package io.binnacle.archive.history;

import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.KubernetesPrefixes;
import java.util.function.Predicate;

/**
 * The keys to look at.
 *
 * @param keys picks them
 * @param shape how they were named
 * @param kubernetes where its objects are
 */
public record Scope(Predicate<Bytes> keys, Shape shape, KubernetesPrefixes kubernetes) {

    /** How keys are named. */
    public enum Shape {
        KEY,
        /** A prefix or another range. */
        RANGE,
        NAMESPACE
    }
}
