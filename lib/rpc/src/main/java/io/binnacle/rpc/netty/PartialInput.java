package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;

/**
 * What a decoder keeps between reads, such as half a request head. Netty would leave it in the read buffer, which is
 * large and in scarce direct memory, for as long as the client stays silent. It moves to the heap instead, and counts
 * against the connection. Owned by the connection's loop.
 */
final class PartialInput {

    /**
     * Input up to this size is copied to a fixed-size buffer, so Netty merges it with the next read in direct memory.
     * Longer input goes to a growable heap buffer and stays there, so that it is not copied after every read.
     */
    private static final int FIXED_BYTES_MAX = 2 * RpcConfig.FRAME_BYTES_MAX;

    private final WriteGate gate;
    private long countedBytes;

    PartialInput(WriteGate gate) {
        this.gate = gate;
    }

    /**
     * Call when a round of reads is complete.
     *
     * @param left the decoder's buffer
     * @param otherBytes what else the decoder keeps
     */
    void settle(ByteToMessageDecoder decoder, ChannelHandlerContext ctx, ByteBuf left, long otherBytes)
            throws Exception {
        if (!left.isReadable()) {
            count(otherBytes);
        } else if (!left.isDirect()) {
            count(otherBytes + left.capacity());
        } else {
            int length = left.readableBytes();
            ByteBuf copy = length <= FIXED_BYTES_MAX
                    ? Unpooled.wrappedBuffer(ByteBufUtil.getBytes(left))
                    : Unpooled.copiedBuffer(left);
            left.skipBytes(length);
            count(otherBytes + length);
            decoder.channelRead(ctx, copy); // replaces the emptied buffer, and is as incomplete as that was
        }
    }

    /** Call when the decoder leaves the pipeline. */
    void release() {
        count(0);
    }

    private void count(long bytes) {
        long more = bytes - countedBytes;
        countedBytes = bytes;
        if (more != 0) gate.account().add(more);
    }
}
