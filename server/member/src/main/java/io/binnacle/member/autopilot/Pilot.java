package io.binnacle.member.autopilot;

import org.jspecify.annotations.Nullable;

/**
 * Looks after one concern. Runs on the core thread and must not block.
 *
 * @param <O> what it observes
 * @param <D> what it decides
 */
public interface Pilot<O, D extends Decision> {

    /** Gathers all that the decision depends on, including for how long a condition has lasted. */
    O observe();

    /** The one thing to do, or null. A pure function of its argument. */
    @Nullable
    D decide(O seen);

    /** Begins an action that was allowed and recorded. If it fails, a later observation will show that. */
    void act(D decision);

    /** Whether the next look cannot wait for its period. Asked in every turn of the core, so it must be cheap. */
    default boolean isUrgent() {
        return false;
    }

    /** Called at the end of each look, whether it led to an action or not. */
    default void looked() {}
}
