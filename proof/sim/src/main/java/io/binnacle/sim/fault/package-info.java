/**
 * Decides which faults hit a simulated cluster, when, and for how long. Faults are counted by kind.
 *
 * <p>Entry point: {@link io.binnacle.sim.fault.Faults}. Owning thread: the simulation thread. Must not depend on client
 * behavior or on the checks.
 */
@NullMarked
package io.binnacle.sim.fault;

import org.jspecify.annotations.NullMarked;
