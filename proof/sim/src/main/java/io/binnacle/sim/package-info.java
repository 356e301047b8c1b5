/**
 * A deterministic simulator of whole clusters: production code from the bytes of a request to the bytes of its answer,
 * on virtual time, disks and links, on one thread and from one seed.
 *
 * <p>Entry points: {@link io.binnacle.sim.Sim} (the command), {@link io.binnacle.sim.Simulation} (one seed). Owning
 * thread: the caller's. Must not know: sockets and threads.
 */
@NullMarked
package io.binnacle.sim;

import org.jspecify.annotations.NullMarked;
