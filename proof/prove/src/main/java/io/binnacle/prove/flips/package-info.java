/**
 * Proof that one flipped bit in a member's directory never causes a wrong answer.
 *
 * <p>Entry point: {@link io.binnacle.prove.flips.FlipProof}. Owning thread: the caller's. Must not depend on file
 * formats.
 */
@NullMarked
package io.binnacle.prove.flips;

import org.jspecify.annotations.NullMarked;
