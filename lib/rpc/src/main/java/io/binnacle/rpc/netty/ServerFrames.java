package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Netty's frame writer, but short frames go into a {@link FrameBatch}, and settings have the order that Go gRPC servers
 * give them: frame size, then streams. Resets ping strikes when a frame is written rather than when it is queued behind
 * flow control; otherwise a client that measures the link with one ping per read would be disconnected in the middle of
 * a long response.
 */
final class ServerFrames extends DefaultHttp2FrameWriter {

    private static final char[] ORDER = {
        Http2CodecUtil.SETTINGS_MAX_FRAME_SIZE,
        Http2CodecUtil.SETTINGS_MAX_CONCURRENT_STREAMS,
        Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE
    };

    private static final Set<Long> MISTAKES = Set.of(
            Http2Error.PROTOCOL_ERROR.code(),
            Http2Error.FLOW_CONTROL_ERROR.code(),
            Http2Error.STREAM_CLOSED.code(),
            Http2Error.FRAME_SIZE_ERROR.code(),
            Http2Error.COMPRESSION_ERROR.code());

    /** More than HPACK adds to a field's name and value. */
    private static final int FIELD_OVERHEAD_BYTES = 32;

    private final Http2HeadersEncoder fields;
    private final FrameBatch batch;
    private final KeepAlive keepAlive;
    private final CallLimits limits;
    private final Http2Connection connection;
    /** Hears the stream of each frame of data. */
    IntConsumer dataSent = stream -> {};

    ServerFrames(
            Http2HeadersEncoder fields,
            FrameBatch batch,
            KeepAlive keepAlive,
            CallLimits limits,
            Http2Connection connection) {
        super(fields);
        this.fields = fields;
        this.batch = batch;
        this.keepAlive = keepAlive;
        this.limits = limits;
        this.connection = connection;
    }

    /**
     * Resets that a client provokes with protocol errors count against the same limit as resets it sends. A frame for a
     * stream that is gone is no such error: it may have crossed our response, and it cancels no work.
     */
    @Override
    public ChannelFuture writeRstStream(
            ChannelHandlerContext ctx, int streamId, long errorCode, ChannelPromise promise) {
        boolean late = errorCode == Http2Error.STREAM_CLOSED.code() && connection.stream(streamId) == null;
        if (MISTAKES.contains(errorCode) && !late) limits.reset(System.nanoTime(), false);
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
        dataSent.accept(streamId);
        if (padding != 0 || !batch.takes(data.readableBytes())) {
            return super.writeData(ctx, streamId, data, padding, endStream, promise);
        }
        try {
            batch.add(
                    Http2FrameTypes.DATA,
                    endStream ? Http2Flags.END_STREAM : 0,
                    streamId,
                    out -> out.writeBytes(data),
                    promise);
        } finally {
            data.release();
        }
        return promise;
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
        if (padding != 0 || !batch.takes(encodedBytesMax(headers))) {
            return super.writeHeaders(ctx, streamId, headers, padding, endStream, promise);
        }
        int flags = Http2Flags.END_HEADERS | (endStream ? Http2Flags.END_STREAM : 0);
        try {
            batch.add(
                    Http2FrameTypes.HEADERS,
                    flags,
                    streamId,
                    out -> fields.encodeHeaders(streamId, headers, out),
                    promise);
        } catch (Http2Exception refused) { // such as a list longer than the client accepts
            promise.setFailure(refused);
        }
        return promise;
    }

    private static int encodedBytesMax(Http2Headers headers) {
        int bytes = 0;
        for (Map.Entry<CharSequence, CharSequence> field : headers) {
            bytes += field.getKey().length() + field.getValue().length() + FIELD_OVERHEAD_BYTES;
        }
        return bytes;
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
