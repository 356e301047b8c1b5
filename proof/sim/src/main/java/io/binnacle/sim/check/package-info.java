/**
 * Judges of what a simulated cluster did: some look on at every step, the others read what clients wrote down when all
 * is over.
 *
 * <p>Entry point: {@link io.binnacle.sim.check.FinalChecks}. Owning thread: the world's. Must not know: how a member
 * works inside.
 */
@NullMarked
package io.binnacle.sim.check;

import org.jspecify.annotations.NullMarked;
