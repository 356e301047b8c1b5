package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Detects the protocol from a connection's first bytes: the HTTP/2 preface, or a line ending in {@code HTTP/1.x}. Any
 * other connection is closed without a response. The sniffer then replaces itself with the protocol's handlers and
 * forwards the bytes to them.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection, which is handled elsewhere
final class ProtocolSniffer extends ByteToMessageDecoder {

    private static final int LINE_BYTES_MAX = 64 * 1024;

    private static final long REQUEST_MILLIS_MAX = 500;

    /** The detected protocol. */
    enum Protocol {
        /** gRPC only. */
        HTTP2,
        /** HTTP/1.0 or HTTP/1.1. */
        HTTP1
    }

    private final HeadTimer timer;
    private final PartialInput undecoded;
    private final BooleanSupplier shedding;
    private final BiConsumer<ChannelHandlerContext, Protocol> chosen;
    private boolean awaitsRequest;
    private int searched; // bytes of the first line scanned so far
    private boolean binary; // one of them is not text

    /** Starts the timer. For HTTP/1 it keeps running until the first request head is complete. */
    ProtocolSniffer(
            HeadTimer timer,
            PartialInput undecoded,
            BooleanSupplier shedding,
            BiConsumer<ChannelHandlerContext, Protocol> chosen) {
        this.timer = timer;
        this.undecoded = undecoded;
        this.shedding = shedding;
        this.chosen = chosen;
        timer.start();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        undecoded.settle(this, ctx, internalBuffer(), 0);
        super.channelReadComplete(ctx);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        undecoded.release();
    }

    /** A client that leaves before its first request, as a port check does, frees its descriptor at once. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
        super.userEventTriggered(ctx, event);
        if (event instanceof ChannelInputShutdownEvent && !ctx.isRemoved()) ctx.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            ctx.close(); // the client disconnected before sending anything
        } else {
            ctx.fireExceptionCaught(cause);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        ByteBuf preface = Http2CodecUtil.connectionPrefaceBuf();
        try {
            int common = Math.min(in.readableBytes(), preface.readableBytes());
            boolean maybePreface = ByteBufUtil.equals(in, in.readerIndex(), preface, 0, common);
            if (maybePreface && common < preface.readableBytes()) return; // wait for more data
            if (maybePreface && shedding.getAsBoolean()) {
                awaitRequest(ctx, in, common);
            } else if (maybePreface) {
                choose(ctx, Protocol.HTTP2);
            } else {
                line(ctx, in);
            }
        } finally {
            preface.release();
        }
    }

    /**
     * Tells a probe from a gRPC client, on a server that sheds those. Over TLS both speak HTTP/2. A probe sends its
     * request at once, while a gRPC client waits for the server's settings, which would make it use the connection.
     */
    private void awaitRequest(ChannelHandlerContext ctx, ByteBuf in, int prefaceBytes) {
        int header = Http2CodecUtil.FRAME_HEADER_LENGTH;
        for (int at = in.readerIndex() + prefaceBytes;
                at + header <= in.writerIndex();
                at += header + in.getUnsignedMedium(at)) {
            if (in.getByte(at + 3) != Http2FrameTypes.HEADERS) continue;
            choose(ctx, Protocol.HTTP2);
            return;
        }
        if (!Peer.of(ctx.channel()).secure() || in.readableBytes() > LINE_BYTES_MAX) {
            refuse(ctx, in);
        } else if (!awaitsRequest) {
            awaitsRequest = true;
            ctx.executor().schedule(() -> closeIfUndecided(ctx), REQUEST_MILLIS_MAX, TimeUnit.MILLISECONDS);
        }
    }

    private static void closeIfUndecided(ChannelHandlerContext ctx) {
        if (!ctx.isRemoved()) ctx.close();
    }

    private void line(ChannelHandlerContext ctx, ByteBuf in) {
        int start = in.readerIndex();
        int end = start + Math.min(in.readableBytes(), LINE_BYTES_MAX);
        for (int at = start + searched; at < end; at++) {
            byte b = in.getByte(at);
            if (b == '\n') {
                if (endsInVersion(in, start, at)) {
                    choose(ctx, Protocol.HTTP1);
                } else {
                    refuse(ctx, in);
                }
                return;
            }
            binary |= b >= 0 && b < 0x20 && b != '\r';
        }
        searched = end - start;
        if (binary || searched == LINE_BYTES_MAX) refuse(ctx, in); // e.g. a TLS hello or a port scan
    }

    private static boolean endsInVersion(ByteBuf in, int start, int lineFeed) {
        int end = lineFeed > start && in.getByte(lineFeed - 1) == '\r' ? lineFeed - 1 : lineFeed;
        int from = end - " HTTP/1.x".length();
        if (from <= start) return false;
        for (int at = 0; at < " HTTP/1.".length(); at++) {
            if (in.getByte(from + at) != " HTTP/1.".charAt(at)) return false;
        }
        byte minor = in.getByte(end - 1);
        return minor >= '0' && minor <= '9';
    }

    private void choose(ChannelHandlerContext ctx, Protocol protocol) {
        if (protocol == Protocol.HTTP2) timer.stop();
        chosen.accept(ctx, protocol);
        ctx.pipeline().remove(this);
    }

    private static void refuse(ChannelHandlerContext ctx, ByteBuf in) {
        in.skipBytes(in.readableBytes());
        ctx.close();
    }
}
