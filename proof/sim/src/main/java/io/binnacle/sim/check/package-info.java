/**
 * Checkers for a simulated cluster. Some run at every step; the others examine the clients' records at the end.
 *
 * <p>Entry point: {@link io.binnacle.sim.check.Timeline}. Owning thread: the simulation thread. Must not depend on
 * member internals.
 */
@NullMarked
package io.binnacle.sim.check;

import org.jspecify.annotations.NullMarked;
