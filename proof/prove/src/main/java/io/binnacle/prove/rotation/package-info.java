/**
 * Certificates that are replaced while clients write.
 *
 * <p>Entry point: {@link io.binnacle.prove.rotation.RotationProof}. Owning thread: the caller's. Must not know: how a
 * server reads them.
 */
@NullMarked
package io.binnacle.prove.rotation;

import org.jspecify.annotations.NullMarked;
