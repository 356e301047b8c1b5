/**
 * Certificate rotation while clients write.
 *
 * <p>Entry point: {@link io.binnacle.prove.rotation.RotationProof}. Owning thread: the caller's. Must not depend on how
 * a server reads certificates.
 */
@NullMarked
package io.binnacle.prove.rotation;

import org.jspecify.annotations.NullMarked;
