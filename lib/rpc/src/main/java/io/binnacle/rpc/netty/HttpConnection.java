package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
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
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/1.x connection: an exchange at a time; what the client sends ahead waits, undecoded or in a queue of at most
 * one read's messages. Owned by one loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection, which is heard elsewhere
final class HttpConnection extends ChannelInboundHandlerAdapter implements NettyLoop.Flushable, ServedConnection {

    private static final long LINGER_MILLIS = 500; // for a client that still sends when its answer is complete
    private static final int IGNORED_BYTES_MAX = 256 * 1024; // of a body nobody wants, before the connection is closed

    private final NettyLoop loop;
    private final HttpHandler handler;
    private final Peer peer;
    private final ReadGate gate;
    private final HttpCodec codec;
    private final BodyTimer bodyTimer;
    private final ArrayDeque<Object> ahead = new ArrayDeque<>();
    private @Nullable ChannelHandlerContext context;
    private @Nullable NettyExchange exchange; // the one whose answer is not complete, or whose body still comes
    private boolean bodyEnded = true;
    private boolean ignoring; // the answer is complete, the body is not
    private long ignoredBytes;
    private boolean keepAlive;
    private boolean paused;
    private boolean reading;
    private boolean flushAsked;
    private boolean draining;
    private boolean inputShut;
    private boolean unfinished; // the latest request that came has not come whole
    private boolean closing;
    private boolean lingering; // our side is ended, what comes is thrown away
    private boolean upgraded; // to a stream of plain bytes

    HttpConnection(
            NettyLoop loop, HttpHandler handler, Peer peer, ReadGate gate, HttpCodec codec, long bodySilenceNanos) {
        this.loop = loop;
        this.handler = handler;
        this.peer = peer;
        this.gate = gate;
        this.codec = codec;
        this.bodyTimer = new BodyTimer(loop, bodySilenceNanos, this::bodyCut);
    }

    NettyLoop loop() {
        return loop;
    }

    Peer peer() {
        return peer;
    }

    ChannelHandlerContext context() {
        ChannelHandlerContext present = context;
        if (present == null) throw new Check.BrokenInvariant("connection is not in a pipeline");
        return present;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    // What arrives.

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        reading = true;
        if (closing) {
            ReferenceCountUtil.release(message);
        } else if (upgraded) {
            raw(message);
        } else {
            unfinished = !(message instanceof LastHttpContent);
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

    /** Handles what waits, as far as the present exchange allows. */
    private void proceed() {
        while (!closing && !upgraded) {
            Object next = ahead.peek();
            if (next == null) break;
            boolean taken = next instanceof HttpRequest request ? head(request) : body(next);
            if (!taken) break;
            ahead.poll();
            ReferenceCountUtil.release(next);
        }
        NettyExchange present = exchange;
        boolean open = !closing && !upgraded;
        bodyTimer.await(open && !bodyEnded && ahead.isEmpty() && (present == null || present.wantsBody()));
        // Past a whole request in waiting nothing more is read until it is its turn.
        gate.wanted(closing || (!paused && ahead.isEmpty()));
        if (open && inputShut && ahead.isEmpty()) inputOver();
    }

    private void proceedLater() {
        loop.execute(() -> {
            try {
                proceed();
            } catch (RuntimeException | Error thrown) { // not a service's, for those are caught where they are called
                exceptionCaught(context(), thrown);
            }
        });
    }

    /** All that came is dealt with, and no more will come. */
    private void inputOver() {
        if (exchange == null) {
            closeAfterWrite();
        } else if (unfinished) {
            bodyCut();
        }
    }

    /** The rest of the present body will not come. */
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
        if (refusal != null) {
            refuse(refusal);
            return true;
        }
        bodyEnded = false;
        ignoring = false;
        ignoredBytes = 0;
        keepAlive = HttpUtil.isKeepAlive(request);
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
            closing = true; // the framing is lost, so no answer can be placed either
            context().close();
            return true;
        }
        NettyExchange present = exchange;
        int length = content.content().readableBytes();
        if (ignoring) {
            ignoredBytes += length;
            if (ignoredBytes > IGNORED_BYTES_MAX) closeAfterWrite(); // which leaves the client time to read its answer
        } else if (present != null) {
            if (!present.wantsBody()) return false;
            if (length > 0) present.chunk(content.content());
        }
        if (content instanceof LastHttpContent) {
            bodyEnded = true;
            ignoring = false;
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
        closing = true;
        context().writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
    }

    // What the exchange asks for.

    /** The exchange takes its body from now on, or has paused it. */
    void bodyWanted(boolean pause) {
        paused = pause;
        proceedLater();
    }

    /** The answer of the exchange is complete. */
    void answered(NettyExchange done) {
        if (exchange != done) return;
        exchange = null;
        paused = false;
        if (!keepAlive || draining || done.mustClose()) {
            closeAfterWrite();
            return;
        }
        if (!bodyEnded) ignoring = true;
        proceedLater();
    }

    private void closeAfterWrite() {
        closing = true;
        ChannelFuture written = context().writeAndFlush(Unpooled.EMPTY_BUFFER);
        if (bodyEnded || inputShut || !(context().channel() instanceof DuplexChannel socket)) {
            written.addListener(ChannelFutureListener.CLOSE);
            return;
        }
        // Closing with bytes unread would reset the connection and may cost the client the answer: end our side, read
        // on for a moment and throw away.
        written.addListener((ChannelFutureListener) _ -> {
            lingering = true;
            socket.shutdownOutput();
            context().executor().schedule(() -> context().close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
        });
    }

    /** Whether the connection stays open after the present answer. */
    boolean staysOpen() {
        return keepAlive && !draining;
    }

    /** Turns into a stream of plain bytes. */
    void upgrade() {
        ChannelHandlerContext ctx = context();
        upgraded = true;
        for (Object early = ahead.poll(); early != null; early = ahead.poll()) ReferenceCountUtil.release(early);
        ctx.pipeline().remove(codec); // hands over bytes not yet decoded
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
        ctx.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        NettyExchange present = exchange;
        if (present != null && ctx.channel().isWritable()) present.loop().execute(present::resumed);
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
            loop.failed(cause); // belongs to no single exchange, so the whole connection ends for it
        }
        ctx.close();
    }

    @Override
    public void drain() {
        draining = true;
        if (exchange == null) closeAfterWrite();
    }

    @Override
    public void stop() {
        context().close();
    }
}
