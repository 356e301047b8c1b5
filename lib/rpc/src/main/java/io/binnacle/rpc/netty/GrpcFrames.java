package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;

/** Dispatches a connection's frames to its calls. */
final class GrpcFrames extends Http2FrameAdapter {

    private static final int EMPTY_FRAMES_MAX = 1000; // consecutive; they cost work but carry no data

    private final GrpcConnection connection;
    private int emptyFrames;

    GrpcFrames(GrpcConnection connection) {
        this.connection = connection;
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx,
            int streamId,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean end)
            throws Http2Exception {
        onHeadersRead(ctx, streamId, headers, padding, end);
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext ctx, int streamId, Http2Headers headers, int padding, boolean end)
            throws Http2Exception {
        Http2Stream stream = connection.connection().stream(streamId);
        if (stream == null) return;
        ServedStream call = connection.call(stream);
        if (call != null) {
            if (end) call.clientEnded(); // client trailers
        } else if (stream.state() != Http2Stream.State.HALF_CLOSED_LOCAL) {
            connection.start(stream, headers, end);
        } // else trailers of a rejected request, whose response closed our side of the stream
    }

    @Override
    public int onDataRead(ChannelHandlerContext ctx, int streamId, ByteBuf data, int padding, boolean end)
            throws Http2Exception {
        connection.windows().dataArrives();
        int length = data.readableBytes();
        if (length > 0 || end) {
            emptyFrames = 0;
        } else if (++emptyFrames > EMPTY_FRAMES_MAX) {
            throw Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "too many empty frames");
        }
        Http2Stream stream = connection.connection().stream(streamId);
        ServedStream call = stream == null ? null : connection.call(stream);
        return padding + (call == null || connection.givenUp() ? length : call.data(data, end));
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext ctx, int streamId, long errorCode) {
        Http2Stream stream = connection.connection().stream(streamId);
        ServedStream call = stream == null ? null : connection.call(stream);
        if (stream == null || stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL) return; // already responded
        if (call == null || !call.hadTime()) {
            connection
                    .limits()
                    .reset(
                            connection.loop().nanoTime(),
                            connection.loop().clock().readsBacklog());
        }
    }

    @Override
    public void onSettingsAckRead(ChannelHandlerContext ctx) throws Http2Exception {
        connection.windows().refill();
    }

    @Override
    public void onPingRead(ChannelHandlerContext ctx, long data) {
        connection.pinged();
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext ctx, long data) {
        connection.pingAcknowledged(data);
    }
}
