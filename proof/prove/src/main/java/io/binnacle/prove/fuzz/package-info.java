/**
 * Sends malformed and unusual requests to two servers, expecting equal responses.
 *
 * <p>Entry point: {@link io.binnacle.prove.fuzz.FuzzProof}. Owning thread: the caller's. Must not interpret the
 * responses.
 */
@NullMarked
package io.binnacle.prove.fuzz;

import org.jspecify.annotations.NullMarked;
