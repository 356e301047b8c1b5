package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;

/** The bytes of one large message, produced on demand. Owned by the loop of the call it was passed to. */
public interface MessageBody extends AutoCloseable {

    /**
     * The next bytes: between one and {@code maxBytes}, unless the body is exhausted.
     *
     * @throws RuntimeException if they cannot be produced; the call then fails with INTERNAL and the exception's
     *     message
     */
    Bytes next(int maxBytes);

    /**
     * Another body with the same bytes, from the first one on. The caller reads and closes it before it closes this
     * one. A message of a stream must offer this, since the JSON API measures it before it sends it.
     */
    default MessageBody duplicate() {
        throw new Check.BrokenInvariant("this message can be read only once");
    }

    /** The heap bytes retained between calls of {@link #next}, which count against the client's connection. */
    default int heldBytes() {
        return 0;
    }

    /** Releases the body's resources. Called once, early if the client disconnects. */
    @Override
    void close();
}
