/**
 * Requests whose every field holds what nobody expects, to every way into a member; made from the descriptors, so that
 * a new method is covered by itself.
 *
 * <p>Entry point: {@link io.binnacle.prove.extremes.ExtremesProof}. Owning thread: the caller's. Must not know: what a
 * method does, but for the few things that would make two servers incomparable
 * ({@link io.binnacle.prove.extremes.ExtremeCalls}).
 */
@NullMarked
package io.binnacle.prove.extremes;

import org.jspecify.annotations.NullMarked;
