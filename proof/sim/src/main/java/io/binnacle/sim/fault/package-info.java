/**
 * What goes wrong in a simulated cluster, when, and for how long; each fault is counted by its kind.
 *
 * <p>Entry point: {@link io.binnacle.sim.fault.Faults}. Owning thread: the world's. Must not know: what clients do, and
 * checks.
 */
@NullMarked
package io.binnacle.sim.fault;

import org.jspecify.annotations.NullMarked;
