/**
 * Fault-injecting implementations: a disk that loses unsynced data, and clocks that drift and jump. They are in the
 * main sources because an embedded member keeps its data in memory on that disk, and the simulator is built without
 * tests. A member that runs as a program never uses this package.
 *
 * <p>Entry points: {@link io.binnacle.io.sim.SimDisk} and {@link io.binnacle.io.sim.SimClock}. The same seed and calls
 * produce the same outcome in any JVM.
 */
@NullMarked
package io.binnacle.io.sim;

import org.jspecify.annotations.NullMarked;
