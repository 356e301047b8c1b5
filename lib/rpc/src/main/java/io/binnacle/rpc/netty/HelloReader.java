package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * In front of the TLS handler of one connection: reads the client's hello, for the log, and hands it on. Protocols that
 * are all unknown here end the connection, which the TLS libraries would only ignore. Owned by the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close is heard elsewhere
final class HelloReader extends ByteToMessageDecoder {

    private static final int HANDSHAKE = 22;
    private static final int RECORD_HEAD_BYTES = 5;
    private static final int RECORD_BYTES_MAX = 1 << 14;

    private final BiPredicate<ChannelHandlerContext, ClientHello> welcome;

    /**
     * Asks about the hello, if it can be read.
     *
     * @param welcome given this handler's place and the hello; false if it has refused it and ended the connection
     */
    HelloReader(BiPredicate<ChannelHandlerContext, ClientHello> welcome) {
        this.welcome = welcome;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < RECORD_HEAD_BYTES) {
            if (in.getByte(in.readerIndex()) != HANDSHAKE) ctx.pipeline().remove(this);
            return;
        }
        int length = in.getUnsignedShort(in.readerIndex() + 3);
        if (in.getByte(in.readerIndex()) == HANDSHAKE && length <= RECORD_BYTES_MAX) {
            if (in.readableBytes() < RECORD_HEAD_BYTES + length) return; // more must come
            ClientHello hello = ClientHello.read(in.slice(in.readerIndex() + RECORD_HEAD_BYTES, length));
            if (hello != null && !welcome.test(ctx, hello)) {
                in.skipBytes(in.readableBytes());
                return;
            }
        }
        ctx.pipeline().remove(this); // hands the bytes on
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            ctx.close(); // the client has gone before it said anything
        } else {
            ctx.fireExceptionCaught(cause);
        }
    }
}
