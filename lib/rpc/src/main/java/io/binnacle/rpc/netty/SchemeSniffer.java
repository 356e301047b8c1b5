package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * For ports that serve both: a connection whose first byte begins neither HTTP/1 nor the HTTP/2 preface is taken for
 * TLS.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close is heard elsewhere
final class SchemeSniffer extends ByteToMessageDecoder {

    private final Consumer<ChannelPipeline> encrypt;

    SchemeSniffer(Consumer<ChannelPipeline> encrypt) {
        this.encrypt = encrypt;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        // of a method, or PRI
        boolean letter = in.getByte(in.readerIndex()) >= 'A' && in.getByte(in.readerIndex()) <= 'Z';
        if (letter) {
            ctx.pipeline().remove(this); // hands the bytes on
            return;
        }
        ByteBuf first = in.readBytes(in.readableBytes());
        ChannelPipeline pipeline = ctx.pipeline();
        encrypt.accept(pipeline);
        pipeline.remove(this);
        pipeline.fireChannelRead(first); // from the head, where TLS now is
        pipeline.fireChannelReadComplete();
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
