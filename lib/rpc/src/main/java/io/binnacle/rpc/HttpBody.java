package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;

/** Receives a request's body as it arrives; on the exchange's loop. */
public interface HttpBody {

    /** The next bytes, never empty. */
    void chunk(Bytes bytes);

    /**
     * Delivers the next bytes, never empty, in the buffer they were received in. Override this to forward large
     * volumes; by default a copy is passed to {@link #chunk(Bytes)}.
     *
     * @param release releases the buffer; call once, from any thread
     */
    default void chunk(ByteBuffer bytes, Runnable release) {
        Bytes copy;
        try {
            copy = Bytes.copyOf(bytes);
        } finally {
            release.run();
        }
        chunk(copy);
    }

    void end();

    /** How long the sender may be silent from now on, where that is longer than the server allows. */
    default long patienceNanos() {
        return 0;
    }
}
