/**
 * Fault-injecting implementations: a disk that loses unsynced data, and clocks that drift and jump. They are in the
 * main sources because the simulator and the tests of every higher module depend on them; a production member never
 * uses this package.
 *
 * <p>Entry points: {@link io.binnacle.io.sim.SimDisk} and {@link io.binnacle.io.sim.SimClock}. The same seed and calls
 * produce the same outcome in any JVM.
 */
@NullMarked
package io.binnacle.io.sim;

import org.jspecify.annotations.NullMarked;
