package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;

/** Receives a request's body as it arrives; on the exchange's loop. */
public interface HttpBody {

    /** The next bytes, never empty. */
    void chunk(Bytes bytes);

    /**
     * The next bytes, never empty, in the memory that they were received in: for who hands on a lot. All others get a
     * copy by {@link #chunk(Bytes)}.
     *
     * @param release gives the memory back; once, on any thread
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

    /** The body is complete. */
    void end();
}
