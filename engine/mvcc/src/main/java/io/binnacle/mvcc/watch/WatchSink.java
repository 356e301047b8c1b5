package io.binnacle.mvcc.watch;

import io.binnacle.base.Bytes;

/** The destination of one stream's responses. Called only on the loop of the stream's shard. */
public interface WatchSink {

    /**
     * False while too much data is queued for the client. {@link WatchStream#writable} must be called once it drains.
     */
    boolean writable();

    /**
     * Whether the server has the memory to queue a response of this size now. If not, {@link WatchStream#writable} must
     * be called once it may have.
     */
    default boolean hasMemoryFor(long bytes) {
        return true;
    }

    /** Whether this client's own connection takes much of that memory. */
    default boolean holdsMuch() {
        return false;
    }

    /** Sends an encoded WatchResponse, which other streams may share. Never dropped, even if not writable. */
    void send(Bytes watchResponse);

    /**
     * Sends a response that is built as the client consumes it. Nothing else is sent until it has ended and
     * {@link WatchStream#writable} has been called.
     */
    void send(LongAnswer answer);

    /** Aborts the stream in a way that makes the client resume elsewhere from where it left off. */
    void breakOff();

    /** The client's address, for people. */
    default String client() {
        return "";
    }
}
