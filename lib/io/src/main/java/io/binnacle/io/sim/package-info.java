/**
 * Fault-injecting implementations: a disk that loses unsynced data, clocks that drift and jump, and a scheduler that
 * runs agents on one thread in a seeded order. They are in the main sources because the simulator and the tests of
 * every higher module depend on them; a production member never uses this package.
 *
 * <p>Entry points: {@link io.binnacle.io.sim.SimDisk}, {@link io.binnacle.io.sim.SimClock},
 * {@link io.binnacle.io.sim.SimScheduler}. The same seed and calls produce the same outcome in any JVM.
 */
@NullMarked
package io.binnacle.io.sim;

import org.jspecify.annotations.NullMarked;
