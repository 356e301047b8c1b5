/**
 * Sends requests with unexpected values in every field to all of a member's entry points. They are generated from the
 * descriptors, so new methods are covered automatically.
 *
 * <p>Entry point: {@link io.binnacle.prove.extremes.ExtremesProof}. Owning thread: the caller's. Must not depend on
 * what a method does, except for the few effects that would make two servers incomparable
 * ({@link io.binnacle.prove.extremes.ExtremeCalls}).
 */
@NullMarked
package io.binnacle.prove.extremes;

import org.jspecify.annotations.NullMarked;
