/**
 * Proof that a killed server loses nothing it acknowledged.
 *
 * <p>Entry point: {@link io.binnacle.prove.kill.KillProof}. Owning thread: the caller's, unless a class says otherwise.
 * Must not depend on file formats.
 */
@NullMarked
package io.binnacle.prove.kill;

import org.jspecify.annotations.NullMarked;
