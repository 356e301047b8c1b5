package io.binnacle.sim.client;

import org.jspecify.annotations.Nullable;

/** A callback that receives the response, or null if there was none. */
@FunctionalInterface
interface Heard<T> {

    void of(@Nullable T response);
}
