package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;

/** An in-flight request. Use on its loop. All methods are no-ops once the request has ended. */
public interface HttpClientCall {

    /**
     * Writes the next bytes of the body. May be called before the connection is established, subject to
     * {@link #writable}.
     */
    void write(Bytes bytes);

    /**
     * Writes the next bytes of the body, without copying if the buffer is off-heap.
     *
     * @param sent runs when the buffer may be reused; it may also be reused once the call has ended
     */
    void write(ByteBuffer bytes, Runnable sent);

    /** False while the bytes queued for the server exceed the high-water mark. */
    boolean writable();

    /** Called each time {@link #writable} becomes true again. */
    void onWritable(Runnable resumed);

    void endBody();

    /** Stops reading the response from the socket until called with false. */
    void pause(boolean paused);

    /** Closes the connection immediately. The receiver gets no further callbacks. */
    void abort();
}
