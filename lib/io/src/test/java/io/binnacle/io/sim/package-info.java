/**
 * Fault-injecting implementations: a disk that loses unsynced data, and clocks that drift and jump. The tests of the
 * modules above use them, and so does the simulator.
 *
 * <p>Entry points: {@link io.binnacle.io.sim.SimDisk} and {@link io.binnacle.io.sim.SimClock}. The same seed and calls
 * produce the same outcome in any JVM.
 */
@NullMarked
package io.binnacle.io.sim;

import org.jspecify.annotations.NullMarked;
