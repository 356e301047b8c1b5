/**
 * The simulated world: one queue of events in virtual time, hosts with disks and clocks, the threads of a process as
 * seats that take turns, event loops, calls and links between them. Everything that runs on a host is production code.
 *
 * <p>Entry points: {@link io.binnacle.sim.world.World}, {@link io.binnacle.sim.world.Host}. Owning thread: the one that
 * runs the world. Must not know: what clients ask for and what is checked.
 */
@NullMarked
package io.binnacle.sim.world;

import org.jspecify.annotations.NullMarked;
