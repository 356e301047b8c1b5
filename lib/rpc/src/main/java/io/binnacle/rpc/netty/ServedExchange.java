package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RequestFailure;
import io.binnacle.rpc.flow.Buffers;
import io.binnacle.rpc.flow.RequestBuffer;
import io.binnacle.rpc.flow.ResponseBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DateFormatter;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of an HTTP request that is the same on HTTP/1 and HTTP/2. Owned by the connection's loop. */
abstract sealed class ServedExchange implements HttpExchange, CallLoop.Owner permits NettyExchange, Http2Exchange {
    static final int INTERNAL_SERVER_ERROR = 500;
    static final Metadata PLAIN_TEXT = Metadata.of("Content-Type", "text/plain; charset=utf-8");

    private final String method;
    private final String target;
    private final Metadata headers;
    private final Peer peer;
    private final Buffers.Account account;
    final CallLoop loop;
    final RequestBuffer input;
    final ResponseBuffer output;
    Metadata always = Metadata.EMPTY;
    boolean started;
    boolean ended;
    boolean left; // the client has disconnected
    boolean paused;

    @Nullable
    HttpBody body;

    private @Nullable Runnable resumed;
    private @Nullable Runnable gone;

    ServedExchange(
            String method,
            String target,
            Metadata headers,
            Peer peer,
            NettyLoop owner,
            Buffers.Account account,
            ResponseBuffer output) {
        this.method = method;
        this.target = target;
        this.headers = headers;
        this.peer = peer;
        this.account = account;
        this.loop = new CallLoop(owner, this, account, null);
        this.input = new RequestBuffer(account);
        this.output = output;
    }

    /** Reports an exception thrown for this request to the owner of the loops. */
    final void report(Throwable thrown) {
        loop.whole().failed(new RequestFailure(path(), thrown));
    }

    /** Runs handler code. If it throws, this request fails, and the loop's others continue. */
    final void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error thrown) {
            broken(thrown);
        }
    }

    final void begin(HttpHandler handler) {
        guarded(() -> handler.handle(this));
    }

    /** Tells the handler, once, that its client is gone. */
    final void tellGone() {
        Runnable callback = gone;
        gone = null;
        try {
            if (callback != null) callback.run();
        } catch (RuntimeException | Error thrown) { // the exchange has ended anyway
            report(thrown);
        }
    }

    /** Call when the queued data has drained. */
    final void resume() {
        if (resumed != null && !ended && writable()) resumed.run();
    }

    /** The value of the Date field. */
    static String date(Instant now) {
        return DateFormatter.format(Date.from(now));
    }

    static ByteBuf wrapped(Bytes bytes) {
        return Unpooled.wrappedBuffer(bytes.array(), bytes.offset(), bytes.length());
    }

    @Override
    public final String method() {
        return method;
    }

    @Override
    public final String target() {
        return target;
    }

    @Override
    public final Metadata headers() {
        return headers;
    }

    @Override
    public final Loop loop() {
        return loop;
    }

    @Override
    public final String remoteAddress() {
        return peer.address();
    }

    @Override
    public final boolean secure() {
        return peer.secure();
    }

    @Override
    public final List<X509Certificate> peerCertificates() {
        return peer.certificates();
    }

    @Override
    public final void addToAnswer(Metadata fields) {
        always = always.and(fields);
    }

    @Override
    public final boolean holds(int moreBytes) {
        input.add(moreBytes);
        return !account.isClosing();
    }

    @Override
    public final void serves(int requestBytes) {
        input.serve(requestBytes);
    }

    @Override
    public final boolean admits(long bytes, Runnable again) {
        return ended() || output.admits(bytes, loop, again);
    }

    @Override
    public final boolean produces(long comingBytes, int loadedBytes) {
        output.produce(comingBytes, loadedBytes);
        return !account.isClosing();
    }

    @Override
    public final void release() {
        input.cancel();
        output.cancel();
    }

    @Override
    public final void onWritable(Runnable task) {
        resumed = task;
    }

    @Override
    public final void onClosed(Runnable task) {
        gone = task;
    }

    @Override
    public final boolean ended() {
        return ended || left;
    }
}
