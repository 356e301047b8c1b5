/**
 * Sends corrupted HTTP/2 and gRPC frames to one server, which must not hang, leak, loop forever or fail other clients.
 *
 * <p>Entry point: {@link io.binnacle.prove.frames.FramesProof}. Owning thread: the caller's. Must not interpret the
 * responses.
 */
@NullMarked
package io.binnacle.prove.frames;

import org.jspecify.annotations.NullMarked;
