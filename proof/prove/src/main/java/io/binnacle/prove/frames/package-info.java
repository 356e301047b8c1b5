/**
 * Damaged HTTP/2 and gRPC frames to one server: no hang, no leak, no dead loop, and no harm to others.
 *
 * <p>Entry point: {@link io.binnacle.prove.frames.FramesProof}. Owning thread: the caller's. Must not know: what the
 * answers mean.
 */
@NullMarked
package io.binnacle.prove.frames;

import org.jspecify.annotations.NullMarked;
