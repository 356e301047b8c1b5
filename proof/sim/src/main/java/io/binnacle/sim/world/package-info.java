/**
 * The simulated world: one event queue in virtual time, hosts with disks and clocks, process threads modeled as seats
 * that take turns, event loops, calls, and the links between them. Everything that runs on a host is production code.
 *
 * <p>Entry points: {@link io.binnacle.sim.world.World}, {@link io.binnacle.sim.world.Host}. Owning thread: the one that
 * runs the world. Must not depend on the client workload or the checks.
 */
@NullMarked
package io.binnacle.sim.world;

import org.jspecify.annotations.NullMarked;
