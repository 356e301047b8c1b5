package io.binnacle.rpc;

import io.binnacle.base.Bytes;

/** The bytes of one large message, produced on demand. Owned by the loop of the call it was passed to. */
public interface MessageBody extends AutoCloseable {

    /**
     * The next bytes: between one and {@code maxBytes}, unless the body is exhausted.
     *
     * @throws RuntimeException if they cannot be produced; the call then fails with INTERNAL and the exception's
     *     message
     */
    Bytes next(int maxBytes);

    /** The heap bytes retained between calls of {@link #next}, which count against the client's connection. */
    default int heldBytes() {
        return 0;
    }

    /** Releases the body's resources. Called once, early if the client disconnects. */
    @Override
    void close();
}
