package io.binnacle.rpc.netty;

import io.binnacle.rpc.flow.Buffers;
import io.binnacle.rpc.flow.RequestBuffer;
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

    private final Buffers.Account account;
    private final RequestBuffer input;
    private final RequestBuffer other;

    PartialInput(Buffers.Account account) {
        this.account = account;
        this.input = new RequestBuffer(account);
        this.other = new RequestBuffer(account);
        other.unread(true); // it outlasts the request, so it says nothing about the client
    }

    /**
     * Call when a round of reads is complete.
     *
     * @param left the decoder's buffer
     * @param otherBytes what else the decoder keeps
     */
    void settle(ByteToMessageDecoder decoder, ChannelHandlerContext ctx, ByteBuf left, long otherBytes)
            throws Exception {
        account.received();
        other.hold(otherBytes);
        if (!left.isReadable()) {
            input.hold(0);
        } else if (!left.isDirect()) {
            input.hold(left.capacity());
        } else {
            int length = left.readableBytes();
            ByteBuf copy = length <= FIXED_BYTES_MAX
                    ? Unpooled.wrappedBuffer(ByteBufUtil.getBytes(left))
                    : Unpooled.copiedBuffer(left);
            left.skipBytes(length);
            input.hold(length);
            decoder.channelRead(ctx, copy); // replaces the emptied buffer, and is as incomplete as that was
        }
    }

    /** Call when the decoder leaves the pipeline. */
    void release() {
        input.hold(0);
        other.hold(0);
    }
}
