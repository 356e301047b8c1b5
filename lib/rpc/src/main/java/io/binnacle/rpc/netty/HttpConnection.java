package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.flow.RequestBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/1.x connection, serving one exchange at a time. Pipelined input waits, either undecoded or in a queue
 * holding at most one read's worth of messages. Owned by one loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection, which is handled elsewhere
final class HttpConnection extends ChannelInboundHandlerAdapter implements NettyLoop.Flushable, ServedConnection {

    private static final long LINGER_MILLIS = 500; // for a client still sending after its response is complete

    private static final RequestCheck.Refusal CROWDED =
            new RequestCheck.Refusal(503, "Service Unavailable", "too many connections\n");

    private final NettyLoop loop;
    private final HttpHandler handler;
    private final Peer peer;
    private final ReadGate gate;
    private final WriteGate writes;
    private final HttpCodec codec;
    private final BodyTimer bodyTimer;
    private final ArrayDeque<Object> ahead = new ArrayDeque<>();
    private final RequestBuffer aheadInput; // counts that queue
    private @Nullable ChannelHandlerContext context;
    private @Nullable NettyExchange exchange; // the exchange whose response or request body is incomplete
    private boolean bodyEnded = true;
    private long bodyBytes; // what has arrived of an unfinished body
    private boolean keepAlive;
    private boolean paused;
    private boolean reading;
    private boolean flushAsked;
    private boolean draining;
    private boolean inputShut;
    private boolean unfinished; // the latest request has not fully arrived
    private boolean closing;
    private boolean lingering; // output is shut down; input is discarded
    private boolean upgraded; // to a raw byte stream

    HttpConnection(
            NettyLoop loop,
            HttpHandler handler,
            Peer peer,
            ReadGate gate,
            WriteGate writes,
            HttpCodec codec,
            long bodySilenceNanos) {
        this.loop = loop;
        this.handler = handler;
        this.peer = peer;
        this.gate = gate;
        this.writes = writes;
        this.codec = codec;
        this.aheadInput = new RequestBuffer(writes.account());
        this.bodyTimer = new BodyTimer(loop, bodySilenceNanos, this::bodyCut);
    }

    NettyLoop loop() {
        return loop;
    }

    private ReadSizes sizes() {
        return Check.present(context).channel().config().getRecvByteBufAllocator();
    }

    WriteGate writes() {
        return writes;
    }

    Peer peer() {
        return peer;
    }

    /** Writes past the encoder, in order with what goes through it. */
    void writeEncoded(ByteBuf bytes) {
        codec.writeEncoded(bytes);
    }

    ChannelHandlerContext context() {
        return Check.present(context);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    // Inbound events.

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        reading = true;
        if (closing) {
            ReferenceCountUtil.release(message);
        } else if (upgraded) {
            raw(message);
        } else {
            unfinished = !(message instanceof LastHttpContent);
            bodyBytes = unfinished && message instanceof HttpContent part
                    ? bodyBytes + part.content().readableBytes()
                    : 0;
            sizes().limit(bodyBytes); // a handler that pauses a body gets little more of it than it has seen
            ahead.add(message);
            proceed();
        }
    }

    private void raw(Object message) {
        NettyExchange present = exchange;
        try {
            if (present != null && message instanceof ByteBuf bytes && bytes.isReadable()) present.chunk(bytes);
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    /** Processes queued messages as far as the current exchange allows. */
    private void proceed() {
        while (!closing && !upgraded) {
            Object next = ahead.peek();
            if (next == null) break;
            boolean taken = next instanceof HttpRequest request ? head(request) : body(next);
            if (!taken) break;
            ahead.poll();
            ReferenceCountUtil.release(next);
        }
        if (ahead.isEmpty()) aheadInput.hold(0);
        NettyExchange present = exchange;
        boolean open = !closing && !upgraded;
        bodyTimer.await(
                open && !bodyEnded && ahead.isEmpty() && (present == null || present.wantsBody()),
                present == null ? 0 : present.patienceNanos());
        // Once a pipelined request is queued, stop reading until it is handled.
        gate.wanted(closing || (!paused && ahead.isEmpty()));
        writes.account().listens(!paused && ahead.isEmpty());
        if (open && inputShut && ahead.isEmpty()) inputOver();
    }

    private void proceedLater() {
        loop.execute(() -> {
            try {
                proceed();
            } catch (RuntimeException | Error thrown) { // not from a service; those are caught at the call site
                exceptionCaught(context(), thrown);
            }
        });
    }

    /** Called when the input has ended and has been fully processed. */
    private void inputOver() {
        if (exchange == null) {
            closeAfterWrite();
        } else if (unfinished) {
            bodyCut();
        }
    }

    /** Called when the rest of the current body will never arrive. */
    private void bodyCut() {
        NettyExchange present = exchange;
        if (present == null) {
            closeAfterWrite();
        } else {
            present.bodyCut();
        }
    }

    private boolean head(HttpRequest request) {
        if (exchange != null || !bodyEnded) return false;
        RequestCheck.Refusal refusal = RequestCheck.refusal(request);
        if (refusal == null && !peer.mayAsk().test(request.uri())) refusal = CROWDED;
        if (refusal != null) {
            bodyEnded = request.decoderResult().isSuccess(); // the rest of a head that is too long is still coming
            refuse(refusal);
            return true;
        }
        bodyEnded = false;
        // What follows a CONNECT may be meant for a tunnel, and must not pass for a request.
        keepAlive = HttpUtil.isKeepAlive(request) && !request.method().equals(HttpMethod.CONNECT);
        codec.headOnly(request.method().equals(HttpMethod.HEAD));
        NettyExchange next =
                new NettyExchange(this, request, request.protocolVersion().equals(HttpVersion.HTTP_1_0));
        exchange = next;
        if (request.method().equals(HttpMethod.OPTIONS) && request.uri().equals("*")) {
            next.respond(200, Metadata.EMPTY, Bytes.EMPTY);
        } else {
            next.begin(handler);
        }
        if (inputShut) next.gone(false);
        return true;
    }

    private boolean body(Object message) {
        if (!(message instanceof HttpContent content)) return true;
        if (!content.decoderResult().isSuccess()) {
            closing = true; // framing is lost, so no response can be sent either
            context().close();
            return true;
        }
        NettyExchange present = exchange;
        if (present != null) {
            if (!present.wantsBody()) return false;
            if (content.content().isReadable()) present.chunk(content.content());
        }
        if (content instanceof LastHttpContent) {
            if (exchange == null && !keepAlive && !closing) closeAfterWrite(); // the response is complete already
            bodyEnded = true;
            if (present != null && exchange == present) present.bodyEnd();
        }
        return true;
    }

    private void refuse(RequestCheck.Refusal refusal) {
        FullHttpResponse answer = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                new HttpResponseStatus(refusal.status(), refusal.reason()),
                Unpooled.copiedBuffer(refusal.text(), StandardCharsets.US_ASCII),
                DefaultHttpHeadersFactory.headersFactory(),
                DefaultHttpHeadersFactory.trailersFactory());
        answer.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8");
        answer.headers().set(HttpHeaderNames.CONNECTION, "close");
        codec.headOnly(false);
        context().write(answer);
        closeAfterWrite();
    }

    // Called by the exchange.

    /** Called when the exchange starts, pauses or resumes reading its body. */
    void bodyWanted(boolean pause) {
        paused = pause;
        proceedLater();
    }

    /**
     * Called when the exchange's response is complete. The rest of the request's body is discarded, however long it is:
     * many clients read only once they have sent it, and then send their next request.
     */
    void answered(NettyExchange done) {
        if (exchange != done) return;
        exchange = null;
        paused = false;
        if (draining || done.mustClose() || (bodyEnded && !keepAlive)) {
            closeAfterWrite();
            return;
        }
        proceedLater();
    }

    private void closeAfterWrite() {
        closing = true;
        ChannelFuture written = context().writeAndFlush(Unpooled.EMPTY_BUFFER);
        if (bodyEnded || inputShut || !(context().channel() instanceof DuplexChannel socket)) {
            written.addListener(ChannelFutureListener.CLOSE);
            return;
        }
        // Closing with unread input would reset the connection, and the client could lose the response. Instead, shut
        // down output and discard input for a short time.
        written.addListener((ChannelFutureListener) unused -> {
            lingering = true;
            socket.shutdownOutput();
            context().executor().schedule(() -> context().close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
        });
    }

    /** Whether the connection stays open after the current response. */
    boolean staysOpen() {
        return keepAlive && !draining;
    }

    /** Switches the connection to a raw byte stream. */
    void upgrade() {
        ChannelHandlerContext ctx = context();
        upgraded = true;
        for (Object early = ahead.poll(); early != null; early = ahead.poll()) ReferenceCountUtil.release(early);
        ctx.pipeline().remove(codec); // forwards any undecoded bytes
        sizes().limit(ReadSizes.BYTES_MAX);
        gate.wanted(true);
    }

    void touch() {
        if (reading || flushAsked) return;
        flushAsked = true;
        loop.flushLater(this);
    }

    @Override
    public void flushNow() {
        flushAsked = false;
        context().flush();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        reading = false;
        writes.account().received();
        if (!ahead.isEmpty()) settleAhead();
        ctx.flush();
    }

    /** Queued messages may wait for ever, so they let go of the read buffer and count against the connection. */
    private void settleAhead() {
        long bytes = 0;
        for (int left = ahead.size(); left > 0; left--) {
            Object message = ahead.remove();
            bytes += RequestDecoder.FIELD_BYTES;
            if (message instanceof HttpRequest request) {
                bytes += request.uri().length() + heapBytes(request.headers());
            } else if (message instanceof HttpContent content) {
                bytes += content.content().readableBytes();
                if (content instanceof LastHttpContent last) bytes += heapBytes(last.trailingHeaders());
                if (content.content().isReadable() && content.content().isDirect()) {
                    message = content.replace(Unpooled.copiedBuffer(content.content()));
                    content.release();
                }
            }
            ahead.add(message);
        }
        aheadInput.hold(bytes);
    }

    private static long heapBytes(HttpHeaders fields) {
        long bytes = 0;
        for (Map.Entry<String, String> field : fields) {
            bytes += RequestDecoder.FIELD_BYTES
                    + field.getKey().length()
                    + field.getValue().length();
        }
        return bytes;
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        NettyExchange present = exchange;
        if (present != null && ctx.channel().isWritable()) present.loop().execute(present::resume);
        ctx.fireChannelWritabilityChanged();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputShut = true;
            if (lingering) ctx.close();
            NettyExchange present = exchange;
            if (present != null) {
                if (upgraded) present.bodyEnd();
                present.gone(false);
            }
            proceed();
        }
        ctx.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        closing = true;
        for (Object early = ahead.poll(); early != null; early = ahead.poll()) ReferenceCountUtil.release(early);
        NettyExchange present = exchange;
        exchange = null;
        if (present != null) {
            if (upgraded && !inputShut) present.bodyEnd();
            present.gone(true);
        }
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (!(cause instanceof IOException) && !(cause instanceof DecoderException)) {
            loop.failed(cause); // not specific to an exchange, so the whole connection closes
        }
        ctx.close();
    }

    @Override
    public boolean isIdle() {
        return exchange == null;
    }

    @Override
    public void drain() {
        draining = true;
        if (exchange == null) closeAfterWrite();
    }

    @Override
    public void end(Predicate<String> paths) {
        if (exchange != null && paths.test(exchange.path())) stop();
    }

    @Override
    public void stop() {
        context().close();
    }
}
