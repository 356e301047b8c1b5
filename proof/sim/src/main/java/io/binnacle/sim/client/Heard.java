package io.binnacle.sim.client;

import org.jspecify.annotations.Nullable;

/** Goes on with an answer, or without one: then it is null. */
@FunctionalInterface
interface Heard<T> {

    void of(@Nullable T response);
}
