package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes on only whole TLS records. Netty's TLS handler would keep the start of one in direct memory for as long as the
 * client stays silent; here it is {@link PartialInput}. Owned by the connection's loop.
 */
final class WholeRecords extends ByteToMessageDecoder {

    // RFC 5246 §6.2
    private static final int TYPE_MIN = 20;
    private static final int TYPE_MAX = 23;
    private static final int HEAD_BYTES = 5;
    private static final int LENGTH_AT = 3;
    private static final int LENGTH_MAX = (1 << 14) + 2048;

    private final BooleanSupplier needed;
    private @Nullable PartialInput undecoded;

    /** Leaves the pipeline once it is no longer {@code needed}. */
    WholeRecords(BooleanSupplier needed) {
        this.needed = needed;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        int bytes = wholeBytes(in);
        if (bytes > 0) out.add(in.readRetainedSlice(bytes));
    }

    /** The length of the complete records. Malformed input is included, so that the TLS handler rejects it at once. */
    private static int wholeBytes(ByteBuf in) {
        int end = in.readerIndex();
        while (end < in.writerIndex()) {
            if (in.getByte(end) < TYPE_MIN || in.getByte(end) > TYPE_MAX) return in.readableBytes();
            if (in.writerIndex() - end < HEAD_BYTES) break;
            int length = in.getUnsignedShort(end + LENGTH_AT);
            if (length > LENGTH_MAX) return in.readableBytes();
            if (in.writerIndex() - end < HEAD_BYTES + length) break;
            end += HEAD_BYTES + length;
        }
        return end - in.readerIndex();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        if (undecoded == null && internalBuffer().isReadable()) {
            undecoded = new PartialInput(
                    Check.present(ctx.pipeline().get(WriteGate.class)).account());
        }
        if (undecoded != null) undecoded.settle(this, ctx, internalBuffer(), 0);
        super.channelReadComplete(ctx);
        if (!ctx.isRemoved() && !needed.getAsBoolean()) ctx.pipeline().remove(this); // forwards what is left
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        if (undecoded != null) undecoded.release();
    }
}
