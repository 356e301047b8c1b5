package io.binnacle.rpc.netty;

import io.binnacle.rpc.Status;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.TimeUnit;

/** The call or exchange on an HTTP/2 stream, as seen by its connection. Called on the connection's loop. */
interface ServedStream {

    /** A client that cancels within this time is considered not to have waited for the response. */
    long SOON_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Handles data from the client and returns the number of bytes consumed. */
    int data(ByteBuf data, boolean end);

    /** The client half-closed the stream without further data. */
    void clientEnded();

    /** The value of {@link RequestHead#heapBytes} for this stream. */
    int heapBytes();

    String path();

    void streamClosed();

    /** Whether the server had time to respond: the response has started, or a second has passed. */
    boolean hadTime();

    /** Fails the stream from the server side. */
    void fail(Status why);

    /** Called when a frame of its data has passed the client's windows. */
    void dataSent();
}
