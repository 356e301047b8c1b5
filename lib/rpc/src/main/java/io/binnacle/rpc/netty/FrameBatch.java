package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.util.concurrent.Future;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects a connection's short frames in one heap buffer. Netty would send a unary response as six buffers, each with
 * its own promise and place in the socket's queue. The batch leaves before any other write, so the order holds. Owned
 * by the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callers hold the promises
final class FrameBatch extends ChannelOutboundHandlerAdapter {

    /** Longer payloads are not worth copying. Below the smallest frame size that a client can ask for. */
    private static final int PAYLOAD_BYTES_MAX = 8 * 1024;
    /** A batch leaves once it is this long. Until then, the limits on buffered output do not see it. */
    static final int FULL_BYTES = 16 * 1024;

    private static final int FIRST_BYTES = 256;

    private @Nullable ChannelHandlerContext context;
    private @Nullable Frames open;

    private record Frames(ByteBuf bytes, List<ChannelPromise> promises) {
        void written(Future<?> outcome) {
            if (outcome.isSuccess()) {
                for (ChannelPromise promise : promises) promise.trySuccess();
            } else {
                failed(outcome.cause());
            }
        }

        void failed(Throwable why) {
            for (ChannelPromise promise : promises) promise.tryFailure(why);
        }
    }

    /** Writes a frame's payload. */
    @FunctionalInterface
    interface Payload<E extends Exception> {
        void writeTo(ByteBuf out) throws E;
    }

    /** Whether a frame with a payload of at most this length may be added. */
    boolean takes(int payloadBytes) {
        return payloadBytes <= PAYLOAD_BYTES_MAX && context != null;
    }

    /** Adds a frame, and completes its promise once the batch is written. Adds nothing if the payload throws. */
    <E extends Exception> void add(byte type, int flags, int streamId, Payload<E> payload, ChannelPromise promise)
            throws E {
        Frames frames = open;
        if (frames == null) {
            frames = new Frames(Unpooled.buffer(FIRST_BYTES), new ArrayList<>());
            open = frames;
        }
        ByteBuf bytes = frames.bytes();
        int start = bytes.writerIndex();
        int end = start;
        try {
            payload.writeTo(bytes.writeInt(0).writeByte(flags).writeInt(streamId));
            end = bytes.writerIndex();
        } finally {
            bytes.writerIndex(end);
        }
        bytes.setInt(start, (end - start - Http2CodecUtil.FRAME_HEADER_LENGTH) << 8 | type);
        frames.promises().add(promise);
        if (end >= FULL_BYTES) pass(Check.present(context));
    }

    private void pass(ChannelHandlerContext ctx) {
        Frames frames = open;
        if (frames == null) return;
        open = null;
        ctx.write(frames.bytes()).addListener(frames::written);
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        pass(ctx);
        ctx.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        pass(ctx);
        ctx.flush();
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        pass(ctx);
        ctx.close(promise);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        Frames frames = open;
        context = null;
        open = null;
        if (frames != null) frames.failed(new ClosedChannelException());
    }
}
