package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.flow.Buffers;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 connection carrying gRPC calls. Owned by one loop. Writes are flushed once at the end of each loop
 * iteration, whether it read requests or drained responses queued by other threads.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection, which is handled elsewhere
final class GrpcConnection extends Http2ConnectionHandler implements NettyLoop.Flushable, ServedConnection {

    private static final long DRAIN_PING = 0x0106010813060202L; // arbitrary, but distinct from keep-alive pings
    private static final long KEEP_ALIVE_PING = 0;
    private static final long LINGER_MILLIS = 1000; // lets the last frames arrive, as in etcd

    private final RpcConfig config;
    private final NettyLoop loop;
    private final MethodTable methods;
    private final Peer peer;
    /** Handles non-gRPC requests; null on a gRPC-only port. */
    private final @Nullable HttpHandler http;

    private final Http2Connection.PropertyKey callKey;
    private final KeepAlive keepAlive;
    private final CallLimits limits;
    private final CallMemory memory;
    private final WriteGate gate;
    private final PartialInput undecoded;
    private final ReceiveWindows windows;
    private final TimeSlices slices;
    private @Nullable ChannelHandlerContext context;
    private boolean reading;
    private boolean flushAsked;
    private long lastReadNanos;
    private boolean pingOutstanding;
    private boolean draining;
    private boolean lastStreamSaid; // no new calls; the connection closes after the last one

    GrpcConnection(
            Http2Codec codec,
            RpcConfig config,
            NettyLoop loop,
            WriteGate gate,
            MethodTable methods,
            Peer peer,
            @Nullable HttpHandler http) {
        super(codec.decoder(), codec.encoder(), codec.settings(), true);
        this.config = config;
        this.loop = loop;
        this.slices = new TimeSlices(loop);
        this.methods = methods;
        this.peer = peer;
        this.http = http;
        this.callKey = connection().newKey();
        this.keepAlive = codec.keepAlive();
        this.limits = codec.limits();
        this.memory = codec.memory();
        this.gate = gate;
        this.undecoded = new PartialInput(gate.account());
        this.windows = new ReceiveWindows(this, gate.account());
        this.lastReadNanos = loop.nanoTime();
        ((ServerFrames) codec.encoder().frameWriter()).dataSent = this::dataSent;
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

    ReceiveWindows windows() {
        return windows;
    }

    TimeSlices slices() {
        return slices;
    }

    String localAddress() {
        return Peer.text(context().channel().localAddress());
    }

    ChannelHandlerContext context() {
        return Check.present(context);
    }

    // Connection lifecycle.

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        context = ctx;
        super.handlerAdded(ctx);
        if (config.pings().enabled()) watchSilence(config.pings().intervalNanos());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        reading = true;
        lastReadNanos = loop.nanoTime();
        super.channelRead(ctx, message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        undecoded.settle(this, ctx, internalBuffer(), 0);
        reading = false;
        if (limits.tooManyResets()) refuseMore();
        super.channelReadComplete(ctx); // flushes
    }

    /** Schedules a flush for the end of this loop iteration. */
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
        long interval = config.pings().intervalNanos();
        if (silentNanos < interval) {
            pingOutstanding = false;
            watchSilence(interval - silentNanos);
        } else if (pingOutstanding) {
            ctx.close(); // no GOAWAY: the peer is unresponsive
        } else {
            pingOutstanding = true;
            encoder().writePing(ctx, false, KEEP_ALIVE_PING, ctx.newPromise());
            touch();
            watchSilence(config.pings().timeoutNanos());
        }
    }

    @Override
    public boolean isIdle() {
        return connection().numActiveStreams() == 0;
    }

    @Override
    public void drain() {
        ChannelHandlerContext ctx = context();
        if (draining || lastStreamSaid || !ctx.channel().isActive()) return;
        draining = true;
        goAway(Integer.MAX_VALUE, Http2Error.NO_ERROR, ""); // calls already in flight are still served
        encoder().writePing(ctx, false, DRAIN_PING, ctx.newPromise());
        touch();
    }

    @Override
    public void stop() {
        end(path -> true);
        context().close();
    }

    @Override
    public void end(Predicate<String> paths) {
        try {
            connection().forEachActiveStream(stream -> {
                ServedStream call = call(stream);
                if (call != null && paths.test(call.path()))
                    call.fail(new Status(Code.UNAVAILABLE, "transport is closing"));
                return true;
            });
        } catch (Http2Exception impossible) {
            throw new Check.BrokenInvariant(String.valueOf(impossible.getMessage())); // the visitor never throws
        }
        flush(context());
    }

    void pingAcknowledged(long data) {
        if (data != DRAIN_PING || !draining || lastStreamSaid) return;
        lastStreamSaid = true;
        goAway(connection().remote().lastStreamCreated(), Http2Error.NO_ERROR, "");
        closeIfDrained();
    }

    /** Lets the client close first. A frame for a closed socket is answered by a reset, which can cost responses. */
    private void closeIfDrained() {
        if (!lastStreamSaid || connection().numActiveStreams() > 0) return;
        ChannelHandlerContext ctx = context();
        touch();
        ctx.executor().schedule(() -> ctx.close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
    }

    void pinged() {
        if (keepAlive.ping(loop.nanoTime(), connection().numActiveStreams())) return;
        ChannelHandlerContext ctx = context();
        goAway(connection().remote().lastStreamCreated(), Http2Error.ENHANCE_YOUR_CALM, "too_many_pings");
        ctx.channel().config().setAutoRead(false);
        ctx.executor().schedule(() -> ctx.close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Stops accepting calls on this connection and lets the open ones finish. */
    private void refuseMore() {
        if (lastStreamSaid) return;
        lastStreamSaid = true;
        // Any other code closes at once. So would a frame for a stream above the last one, which may be on its way.
        goAway(Integer.MAX_VALUE, Http2Error.NO_ERROR, "too_many_resets");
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
        if (!networks) loop.failed(cause); // not specific to a call, so the whole connection closes
        super.onError(ctx, outbound, cause);
    }

    /** A connection reset by the client is not reported. */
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

    /** Called when a request's headers have arrived. */
    void start(Http2Stream stream, Http2Headers headers, boolean end) throws Http2Exception {
        if (lastStreamSaid
                || limits.tooManyResets()
                || !limits.admits(connection().numActiveStreams())) {
            reset(stream, Http2Error.REFUSED_STREAM); // clients may retry this
            return;
        }
        RequestHead request = new RequestHead(headers);
        if (request.breaksProtocol()) {
            throw Http2Exception.streamError(stream.id(), Http2Error.PROTOCOL_ERROR, "connection header in a request");
        }
        if (!peer.mayAsk().test(request.path())) {
            reset(stream, Http2Error.REFUSED_STREAM);
            drain();
            return;
        }
        HttpHandler other = http;
        boolean calls = request.isGrpc() && !methods.isEmpty();
        if (other != null && (!calls || other.claims(request.path().toString()))) {
            Http2Exchange exchange = new Http2Exchange(this, stream, headers, request.heapBytes());
            if (!admit(stream, exchange)) return;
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
                                    + HttpFields.quote(request.encodingName())),
                    end);
        } else if (request.timeoutNanos() == 0) {
            refuse(stream, "200", contentType, GrpcCall.DEADLINE, end);
        } else {
            GrpcCall call = new GrpcCall(this, stream, method, headers, request, contentType);
            if (!admit(stream, call)) return;
            call.begin();
            if (end) call.clientEnded();
        }
    }

    /** Attaches the call to its stream, or refuses the stream if open calls take too much memory. */
    private boolean admit(Http2Stream stream, ServedStream call) {
        boolean room = memory.tryTake(call.heapBytes());
        if (room) {
            stream.setProperty(callKey, call);
        } else {
            reset(stream, Http2Error.REFUSED_STREAM);
        }
        return room;
    }

    private void refuse(
            Http2Stream stream, String httpStatus, AsciiString contentType, Status why, boolean clientDone) {
        Http2Headers answer = ResponseHeaders.trailersOnly(httpStatus, contentType, why, Metadata.EMPTY);
        ChannelFuture written = writeHeaders(stream, answer, true);
        if (!clientDone) resetOnceWritten(stream, written);
        touch();
    }

    private void dataSent(int streamId) {
        if (account().backlogBytes() == 0) return;
        Http2Stream stream = connection().stream(streamId);
        ServedStream call = stream == null ? null : call(stream);
        if (call != null) call.dataSent();
    }

    private void streamClosed(Http2Stream stream) {
        ServedStream call = call(stream);
        if (call == null) return;
        memory.give(call.heapBytes());
        call.streamClosed();
        gate.count();
    }

    // Writes made by calls. None of these methods flush.

    Buffers.Account account() {
        return gate.account();
    }

    /** See {@link Buffers.Account#isClosing}. */
    boolean givenUp() {
        return account().isClosing();
    }

    ChannelPromise promise() {
        return context().newPromise();
    }

    ChannelFuture writeHeaders(Http2Stream stream, Http2Headers headers, boolean end) {
        return encoder()
                .writeHeaders(context(), stream.id(), headers, 0, end, context().newPromise());
    }

    void writeData(Http2Stream stream, ByteBuf data, boolean end, ChannelPromise promise) {
        if (givenUp()) {
            data.release(); // the promise stays pending, which keeps the stream's producer paused
        } else {
            encoder().writeData(context(), stream.id(), data, 0, end, promise);
        }
    }

    /** Whether the client's flow control windows are blocking data written to the stream. */
    boolean holdsBack(Http2Stream stream) {
        Http2RemoteFlowController controller = encoder().flowController();
        if (!controller.hasFlowControlled(stream)) return false;
        try {
            controller.writePendingBytes(); // this iteration's writes have not been attempted yet
        } catch (Http2Exception lost) {
            onError(context(), true, lost);
        }
        return controller.hasFlowControlled(stream);
    }

    /** Resets the stream, discarding its queued data. */
    void reset(Http2Stream stream, Http2Error why) {
        encoder().writeRstStream(context(), stream.id(), why.code(), context().newPromise());
        touch();
    }

    /** Closes the connection immediately. */
    void abort() {
        context().close();
    }

    /**
     * Once the trailers are written, resets the stream if the client has not half-closed, to signal that further data
     * will not be read.
     */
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
}
