/**
 * A deterministic simulator for whole clusters. Runs production code from request bytes to response bytes on virtual
 * time, disks and links, in one thread and from one seed.
 *
 * <p>Entry points: {@link io.binnacle.sim.Sim} (the command), {@link io.binnacle.sim.Simulation} (one seed). Owning
 * thread: the caller's. Must not depend on sockets or threads.
 */
@NullMarked
package io.binnacle.sim;

import org.jspecify.annotations.NullMarked;
