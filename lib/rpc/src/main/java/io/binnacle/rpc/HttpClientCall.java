package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;

/** A request that is under way. On its loop; after the end all of it is without effect. */
public interface HttpClientCall {

    /**
     * The next bytes of the body. They may be written before the connection stands, within the bound of
     * {@link #writable}.
     */
    void write(Bytes bytes);

    /**
     * The next bytes of the body, sent from where they lie if that is outside the heap.
     *
     * @param sent runs when they may be changed again, which they may as well after the call's end
     */
    void write(ByteBuffer bytes, Runnable sent);

    /** False while more than the high-water mark of bytes waits for the server. */
    boolean writable();

    /** Called each time {@link #writable} becomes true again. */
    void onWritable(Runnable resumed);

    /** The body is complete. */
    void endBody();

    /** Stops reading the answer from the socket until called with false. */
    void pause(boolean paused);

    /** Closes the connection at once; the receiver hears nothing more. */
    void abort();
}
