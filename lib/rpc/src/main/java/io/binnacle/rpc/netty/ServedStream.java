package io.binnacle.rpc.netty;

import io.binnacle.rpc.Status;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.TimeUnit;

/** What an HTTP/2 stream is used for, as its connection sees it. On the connection's loop. */
interface ServedStream {

    /** Who cancels within this time did not wait for the answer. */
    long SOON_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Data of the client; returns how many bytes are done with. */
    int data(ByteBuf data, boolean end);

    /** The client's half is over without data. */
    void clientEnded();

    /** The stream is gone. */
    void streamClosed();

    /** Whether the server was given time for it: the answer has begun, or a second has passed. */
    boolean hadTime();

    /** Ends it from this side. */
    void fail(Status why);
}
