package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RequestFailure;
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
    final CallLoop loop;
    Metadata always = Metadata.EMPTY;
    boolean started;
    boolean ended;
    boolean left; // the client has disconnected
    boolean paused;

    @Nullable
    HttpBody body;

    @Nullable
    Runnable resumed;

    @Nullable
    Runnable gone;

    ServedExchange(
            String method, String target, Metadata headers, Peer peer, NettyLoop owner, BufferBudget.Account account) {
        this.method = method;
        this.target = target;
        this.headers = headers;
        this.peer = peer;
        this.loop = new CallLoop(owner, this, account, null);
    }

    /** Reports an exception thrown for this request to the owner of the loops. */
    final void report(Throwable thrown) {
        loop.whole().failed(new RequestFailure(path(), thrown));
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
