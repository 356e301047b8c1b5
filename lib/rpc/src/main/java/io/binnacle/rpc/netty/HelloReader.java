package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Sits before a connection's TLS handler, parses the ClientHello for logging and passes it on. Closes the connection if
 * none of the offered protocols is supported, which the TLS libraries would simply ignore. Owned by the connection's
 * loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close is handled elsewhere
final class HelloReader extends ByteToMessageDecoder {

    private static final int HANDSHAKE = 22;
    private static final int RECORD_HEAD_BYTES = 5;
    private static final int RECORD_BYTES_MAX = 1 << 14;

    private final BiPredicate<ChannelHandlerContext, ClientHello> welcome;

    /**
     * Creates a reader that passes the hello to a callback, if it can be parsed.
     *
     * @param welcome receives this handler's context and the hello; returns false if it rejected the hello and closed
     *     the connection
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
            if (in.readableBytes() < RECORD_HEAD_BYTES + length) return; // wait for more data
            ClientHello hello = ClientHello.read(in.slice(in.readerIndex() + RECORD_HEAD_BYTES, length));
            if (hello != null && !welcome.test(ctx, hello)) {
                in.skipBytes(in.readableBytes());
                return;
            }
        }
        ctx.pipeline().remove(this); // forwards the buffered bytes
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            ctx.close(); // the client disconnected before sending anything
        } else {
            ctx.fireExceptionCaught(cause);
        }
    }
}
