/**
 * Fault injection for tests and proofs.
 *
 * <p>Entry point: {@link io.binnacle.objects.sim.FaultyStore}. Runs on the caller's thread. No program depends on it.
 */
@NullMarked
package io.binnacle.objects.sim;

import org.jspecify.annotations.NullMarked;
