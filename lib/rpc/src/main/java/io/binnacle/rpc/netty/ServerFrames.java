package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.Set;

/**
 * Netty's frame writer, but with settings in the order that Go gRPC servers send them: frame size, then streams. Resets
 * ping strikes when a frame is written rather than when it is queued behind flow control; otherwise a client that
 * measures the link with one ping per read would be disconnected in the middle of a long response.
 */
final class ServerFrames extends DefaultHttp2FrameWriter {

    private static final char[] ORDER = {
        Http2CodecUtil.SETTINGS_MAX_FRAME_SIZE, Http2CodecUtil.SETTINGS_MAX_CONCURRENT_STREAMS
    };

    private static final Set<Long> MISTAKES = Set.of(
            Http2Error.PROTOCOL_ERROR.code(),
            Http2Error.FLOW_CONTROL_ERROR.code(),
            Http2Error.STREAM_CLOSED.code(),
            Http2Error.FRAME_SIZE_ERROR.code(),
            Http2Error.COMPRESSION_ERROR.code());

    private final KeepAlive keepAlive;
    private final CallLimits limits;

    ServerFrames(KeepAlive keepAlive, CallLimits limits) {
        super(new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, false));
        this.keepAlive = keepAlive;
        this.limits = limits;
    }

    /** Resets that a client provokes with protocol errors count against the same limit as resets it sends. */
    @Override
    public ChannelFuture writeRstStream(
            ChannelHandlerContext ctx, int streamId, long errorCode, ChannelPromise promise) {
        if (MISTAKES.contains(errorCode)) limits.reset(System.nanoTime());
        return super.writeRstStream(ctx, streamId, errorCode, promise);
    }

    @Override
    public ChannelFuture writeData(
            ChannelHandlerContext ctx,
            int streamId,
            ByteBuf data,
            int padding,
            boolean endStream,
            ChannelPromise promise) {
        keepAlive.sent();
        return super.writeData(ctx, streamId, data, padding, endStream, promise);
    }

    @Override
    public ChannelFuture writeHeaders(
            ChannelHandlerContext ctx,
            int streamId,
            Http2Headers headers,
            int padding,
            boolean endStream,
            ChannelPromise promise) {
        keepAlive.sent();
        return super.writeHeaders(ctx, streamId, headers, padding, endStream, promise);
    }

    @Override
    public ChannelFuture writeSettings(ChannelHandlerContext ctx, Http2Settings settings, ChannelPromise promise) {
        ByteBuf frame = ctx.alloc().buffer(9 + 6 * ORDER.length);
        int count = 0;
        frame.writeZero(9);
        for (char key : ORDER) {
            Long value = settings.get(key);
            if (value == null) continue;
            frame.writeShort(key).writeInt(value.intValue());
            count++;
        }
        frame.setMedium(0, 6 * count).setByte(3, Http2FrameTypes.SETTINGS); // flags 0, stream 0
        return ctx.write(frame, promise);
    }
}
