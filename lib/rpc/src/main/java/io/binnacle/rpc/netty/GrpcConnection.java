package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 connection that carries gRPC calls. Owned by one loop. What is written in a turn of the loop is flushed
 * once at its end, be it the turn that read the requests or the drain of other threads' answers.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection, which is heard elsewhere
final class GrpcConnection extends Http2ConnectionHandler implements NettyLoop.Flushable, ServedConnection {

    private static final long DRAIN_PING = 0x0106010813060202L; // any value that a keep-alive ping does not have
    private static final long KEEP_ALIVE_PING = 0;
    private static final int CALLS_MANY = 1000;
    private static final long LINGER_MILLIS = 1000; // after too_many_pings, for the GOAWAY to arrive

    private final RpcConfig config;
    private final NettyLoop loop;
    private final MethodTable methods;
    private final Peer peer;
    /** Answers requests that are not gRPC's; null on a port where there are none. */
    private final @Nullable HttpHandler http;

    private final Http2Connection.PropertyKey callKey;
    private final KeepAlive keepAlive;
    private final CallLimits limits;
    private @Nullable WriteGate gate;
    private @Nullable ChannelHandlerContext context;
    private boolean reading;
    private boolean flushAsked;
    private long lastReadNanos;
    private boolean pingOutstanding;
    private boolean draining;
    private boolean lastStreamSaid; // no more calls are taken; the connection ends with the last one

    GrpcConnection(
            Http2Codec codec,
            RpcConfig config,
            NettyLoop loop,
            MethodTable methods,
            Peer peer,
            @Nullable HttpHandler http) {
        super(codec.decoder(), codec.encoder(), codec.settings(), true);
        this.config = config;
        this.loop = loop;
        this.methods = methods;
        this.peer = peer;
        this.http = http;
        this.callKey = connection().newKey();
        this.keepAlive = codec.keepAlive();
        this.limits = codec.limits();
        this.lastReadNanos = loop.nanoTime();
        codec.decoder().frameListener(new GrpcFrames(this));
        connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                streamClosed(stream);
            }

            @Override
            public void onStreamRemoved(Http2Stream stream) {
                closeIfDrained();
            }
        });
    }

    NettyLoop loop() {
        return loop;
    }

    RpcConfig config() {
        return config;
    }

    Peer peer() {
        return peer;
    }

    CallLimits limits() {
        return limits;
    }

    String localAddress() {
        return Peer.text(context().channel().localAddress());
    }

    private ChannelHandlerContext context() {
        ChannelHandlerContext present = context;
        if (present == null) throw new Check.BrokenInvariant("connection is not in a pipeline");
        return present;
    }

    // Life of the connection.

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        context = ctx;
        gate = ctx.pipeline().get(WriteGate.class);
        super.handlerAdded(ctx);
        if (config.pings()) watchSilence(config.keepAliveIntervalNanos());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        reading = true;
        lastReadNanos = loop.nanoTime();
        super.channelRead(ctx, message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        reading = false;
        if (limits.tooManyResets()) refuseMore();
        super.channelReadComplete(ctx); // flushes
    }

    /** What was written will be flushed at the end of this turn. */
    void touch() {
        if (reading || flushAsked) return;
        flushAsked = true;
        loop.flushLater(this);
    }

    @Override
    public void flushNow() {
        flushAsked = false;
        ChannelHandlerContext ctx = context();
        if (!ctx.isRemoved()) flush(ctx);
    }

    private void watchSilence(long inNanos) {
        context().executor().schedule(this::silence, inNanos, TimeUnit.NANOSECONDS);
    }

    private void silence() {
        ChannelHandlerContext ctx = context();
        if (!ctx.channel().isActive()) return;
        long silentNanos = loop.nanoTime() - lastReadNanos;
        long interval = config.keepAliveIntervalNanos();
        if (silentNanos < interval) {
            pingOutstanding = false;
            watchSilence(interval - silentNanos);
        } else if (pingOutstanding) {
            ctx.close(); // without a GOAWAY: nobody listens
        } else {
            pingOutstanding = true;
            encoder().writePing(ctx, false, KEEP_ALIVE_PING, ctx.newPromise());
            touch();
            watchSilence(config.keepAliveTimeoutNanos());
        }
    }

    @Override
    public void drain() {
        ChannelHandlerContext ctx = context();
        if (draining || lastStreamSaid || !ctx.channel().isActive()) return;
        draining = true;
        goAway(Integer.MAX_VALUE, Http2Error.NO_ERROR, ""); // calls already under way to us are still served
        encoder().writePing(ctx, false, DRAIN_PING, ctx.newPromise());
        touch();
    }

    @Override
    public void stop() {
        try {
            connection().forEachActiveStream(stream -> {
                ServedStream call = call(stream);
                if (call != null) call.fail(new Status(Code.UNAVAILABLE, "transport is closing"));
                return true;
            });
        } catch (Http2Exception impossible) {
            throw new Check.BrokenInvariant(String.valueOf(impossible.getMessage())); // the visitor throws none
        }
        flush(context());
        context().close();
    }

    void pingAcknowledged(long data) {
        if (data != DRAIN_PING || !draining || lastStreamSaid) return;
        lastStreamSaid = true;
        goAway(connection().remote().lastStreamCreated(), Http2Error.NO_ERROR, "");
        closeIfDrained();
    }

    private void closeIfDrained() {
        if (lastStreamSaid && connection().numActiveStreams() == 0) {
            ChannelHandlerContext ctx = context();
            ctx.executor().execute(() -> {
                flush(ctx);
                ctx.close();
            });
        }
    }

    void pinged() {
        if (keepAlive.ping(loop.nanoTime(), connection().numActiveStreams())) return;
        ChannelHandlerContext ctx = context();
        goAway(connection().remote().lastStreamCreated(), Http2Error.ENHANCE_YOUR_CALM, "too_many_pings");
        ctx.channel().config().setAutoRead(false);
        ctx.executor().schedule(() -> ctx.close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Lets the calls that are open end, and takes no more on this connection. */
    private void refuseMore() {
        if (lastStreamSaid) return;
        lastStreamSaid = true;
        // any other code closes at once
        goAway(connection().remote().lastStreamCreated(), Http2Error.NO_ERROR, "too_many_resets");
        closeIfDrained();
    }

    private void goAway(int lastStream, Http2Error error, String text) {
        ChannelHandlerContext ctx = context();
        goAway(ctx, lastStream, error.code(), Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII), ctx.newPromise());
        touch();
    }

    @Override
    public void onError(ChannelHandlerContext ctx, boolean outbound, Throwable cause) {
        boolean networks = cause instanceof IOException
                || Http2Exception.class.isInstance(cause)
                || cause.getCause() instanceof Http2Exception;
        if (!networks) loop.failed(cause); // belongs to no single call, so the whole connection ends for it
        super.onError(ctx, outbound, cause);
    }

    /** A client that resets its connection is nothing to report. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) throws Exception {
        if (cause instanceof IOException) {
            ctx.close();
        } else {
            super.exceptionCaught(ctx, cause);
        }
    }

    // Streams.

    @Nullable
    ServedStream call(Http2Stream stream) {
        return stream.getProperty(callKey);
    }

    /** A request's headers have come. */
    void start(Http2Stream stream, Http2Headers headers, boolean end) throws Http2Exception {
        if (limits.tooManyResets() || !limits.admits(connection().numActiveStreams())) {
            reset(stream, Http2Error.REFUSED_STREAM); // which clients may send again
            return;
        }
        RequestHead request = new RequestHead(headers);
        if (request.breaksProtocol()) {
            throw Http2Exception.streamError(stream.id(), Http2Error.PROTOCOL_ERROR, "connection header in a request");
        }
        HttpHandler other = http;
        boolean calls = request.isGrpc() && !methods.isEmpty();
        if (other != null && (!calls || other.claims(request.path().toString()))) {
            Http2Exchange exchange = new Http2Exchange(this, stream, headers);
            stream.setProperty(callKey, exchange);
            exchange.begin(other);
            if (end) exchange.clientEnded();
            return;
        }
        RequestHead.Refusal refusal = request.refusal();
        var contentType = request.answerContentType();
        if (refusal != null || contentType == null) {
            if (refusal != null) refuse(stream, refusal.httpStatus(), ResponseHeaders.GRPC, refusal.status(), end);
            return;
        }
        MethodTable.Entry method = methods.find(request.path());
        if (method == null) {
            refuse(stream, "200", contentType, methods.unknown(request.path()), end);
        } else if (request.encoding() == RequestHead.Encoding.UNKNOWN) {
            refuse(
                    stream,
                    "200",
                    contentType,
                    new Status(
                            Code.UNIMPLEMENTED,
                            "grpc: Decompressor is not installed for grpc-encoding "
                                    + GoText.quote(request.encodingName())),
                    end);
        } else if (request.timeoutNanos() == 0) {
            refuse(stream, "200", contentType, GrpcCall.DEADLINE, end);
        } else {
            GrpcCall call = new GrpcCall(this, stream, method, headers, request, contentType);
            stream.setProperty(callKey, call);
            call.begin();
            if (end) call.clientEnded();
        }
    }

    private void refuse(
            Http2Stream stream, String httpStatus, AsciiString contentType, Status why, boolean clientDone) {
        Http2Headers answer = ResponseHeaders.trailersOnly(httpStatus, contentType, why, Metadata.EMPTY);
        ChannelFuture written = writeHeaders(stream, answer, true);
        if (!clientDone) resetOnceWritten(stream, written);
        touch();
    }

    private void streamClosed(Http2Stream stream) {
        ServedStream call = call(stream);
        if (call != null) call.streamClosed();
    }

    // What calls write. Nothing here flushes.

    ByteBuf buffer(int bytes) {
        // Outside the heap there is little room for answers that a client does not take.
        return connection().numActiveStreams() > CALLS_MANY
                ? Unpooled.buffer(bytes)
                : context().alloc().directBuffer(bytes);
    }

    /**
     * Counts further heap bytes that are held for the client: answers that wait, or requests that are not whole or not
     * read.
     */
    void holds(long more) {
        if (gate != null) gate.holdsBefore(more);
    }

    ChannelPromise promise() {
        return context().newPromise();
    }

    ChannelFuture writeHeaders(Http2Stream stream, Http2Headers headers, boolean end) {
        return encoder()
                .writeHeaders(context(), stream.id(), headers, 0, end, context().newPromise());
    }

    void writeData(Http2Stream stream, ByteBuf data, ChannelPromise promise) {
        encoder().writeData(context(), stream.id(), data, 0, false, promise);
    }

    /** Writes data that ends our side of the stream. */
    void writeLast(Http2Stream stream, ByteBuf data) {
        encoder().writeData(context(), stream.id(), data, 0, true, context().newPromise());
    }

    /** Whether the client's windows hold back what was written to a stream. */
    boolean holdsBack(Http2Stream stream) {
        Http2RemoteFlowController controller = encoder().flowController();
        if (!controller.hasFlowControlled(stream)) return false;
        try {
            controller.writePendingBytes(); // what this turn has written was not offered to the client yet
        } catch (Http2Exception lost) {
            onError(context(), true, lost);
        }
        return controller.hasFlowControlled(stream);
    }

    /** Ends the stream at once: what is queued for it is dropped. */
    void reset(Http2Stream stream, Http2Error why) {
        encoder().writeRstStream(context(), stream.id(), why.code(), context().newPromise());
        touch();
    }

    /** Ends the connection at once. */
    void abort() {
        context().close();
    }

    /** Once the trailers are out, tells a client that has not ended its half that nobody reads it any more. */
    void resetOnceWritten(Http2Stream stream, ChannelFuture written) {
        written.addListener((ChannelFutureListener) future -> {
            if (!future.isSuccess() || stream.state() == Http2Stream.State.CLOSED) return;
            encoder()
                    .writeRstStream(
                            context(),
                            stream.id(),
                            Http2Error.NO_ERROR.code(),
                            context().newPromise());
            touch();
        });
    }

    /**
     * Lets the client send more bytes of a stream before it hears from us again; of the connection's own stream: of all
     * together.
     */
    void widen(Http2Stream stream, int bytes) {
        try {
            connection().local().flowController().incrementWindowSize(stream, bytes);
        } catch (Http2Exception lost) {
            onError(context(), false, lost);
        }
    }

    /** Gives bytes of a held message back to the client's window. */
    void consumed(Http2Stream stream, int bytes) {
        if (stream.state() == Http2Stream.State.CLOSED) return; // the controller has given them back
        try {
            if (connection().local().flowController().consumeBytes(stream, bytes)) touch();
        } catch (Http2Exception lost) {
            onError(context(), false, lost);
        }
    }
}
