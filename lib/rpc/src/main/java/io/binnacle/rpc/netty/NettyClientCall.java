package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.Metadata;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * One outgoing request. Buffers writes until it has a connection, then writes through that connection. Owned by its
 * loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write ends the connection, which is handled elsewhere
final class NettyClientCall implements HttpClientCall {

    private final ClientConnections owner;
    private final @Nullable HttpRequest request; // null if invalid; the call then fails before connecting
    private final HttpClientReceiver receiver;
    private final ArrayDeque<Bytes> early = new ArrayDeque<>(); // written before connecting
    private int earlyBytes;
    private @Nullable ClientConnection connection;
    private boolean bodyComplete;
    private boolean paused;
    private boolean ended;
    private @Nullable Runnable resumed;
    private Runnable afterEnd = () -> {};

    NettyClientCall(
            ClientConnections owner, @Nullable HttpRequest request, boolean noBody, HttpClientReceiver receiver) {
        this.owner = owner;
        this.request = request;
        this.receiver = receiver;
        this.bodyComplete = noBody;
    }

    boolean ended() {
        return ended;
    }

    /** Sets what runs when the call ends, in whichever way. */
    void onEnd(Runnable task) {
        afterEnd = task;
    }

    private void end() {
        ended = true;
        afterEnd.run();
    }

    boolean bodyComplete() {
        return bodyComplete;
    }

    /** Called when an established connection is assigned to this call. */
    void attached(ClientConnection its) {
        boolean waited = earlyBytes >= RpcConfig.SOCKET_BYTES_HIGH;
        connection = its;
        its.context().write(Check.present(request));
        for (Bytes bytes = early.poll(); bytes != null; bytes = early.poll()) content(its, bytes);
        earlyBytes = 0;
        if (bodyComplete) its.context().write(LastHttpContent.EMPTY_LAST_CONTENT);
        if (paused) its.context().channel().config().setAutoRead(false);
        its.touch();
        if (waited) owner.loop().execute(this::resumed);
    }

    @Override
    public void write(Bytes bytes) {
        if (ended || bytes.isEmpty()) return;
        Check.that(!bodyComplete, "write after the end of the body");
        ClientConnection its = connection;
        if (its == null) {
            early.add(bytes);
            earlyBytes += bytes.length();
        } else {
            content(its, bytes);
            its.touch();
        }
    }

    @Override
    public void write(ByteBuffer bytes, Runnable sent) {
        ClientConnection its = connection;
        if (ended || its == null) {
            write(Bytes.copyOf(bytes));
            sent.run();
            return;
        }
        Check.that(!bodyComplete, "write after the end of the body");
        its.context()
                .write(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)))
                .addListener((ChannelFutureListener) unused -> sent.run());
        its.touch();
    }

    private static void content(ClientConnection to, Bytes bytes) {
        to.context()
                .write(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes.array(), bytes.offset(), bytes.length())));
    }

    @Override
    public boolean writable() {
        ClientConnection its = connection;
        if (ended) return false;
        return its == null
                ? earlyBytes < RpcConfig.SOCKET_BYTES_HIGH
                : its.context().channel().isWritable();
    }

    @Override
    public void onWritable(Runnable task) {
        resumed = task;
    }

    void resumed() {
        Runnable callback = resumed;
        if (callback != null && writable()) callback.run();
    }

    @Override
    public void endBody() {
        if (ended || bodyComplete) return;
        bodyComplete = true;
        ClientConnection its = connection;
        if (its == null) return;
        its.context().write(LastHttpContent.EMPTY_LAST_CONTENT);
        its.touch();
    }

    @Override
    public void pause(boolean pause) {
        if (ended || paused == pause) return;
        paused = pause;
        if (connection != null) connection.context().channel().config().setAutoRead(!pause);
    }

    @Override
    public void abort() {
        if (ended) return;
        end();
        early.clear();
        if (connection != null) connection.close();
    }

    void head(int status, Metadata headers) {
        if (!ended) receiver.head(status, headers);
    }

    void chunk(Bytes bytes) {
        if (!ended) receiver.chunk(bytes);
    }

    /** Called when the response has ended and the call has released its connection. */
    void complete() {
        if (ended) return;
        end();
        receiver.end();
    }

    /** Fails the call because the response is missing or incomplete. */
    void fail(String why) {
        if (ended) return;
        end();
        early.clear();
        receiver.failed(why);
    }
}
