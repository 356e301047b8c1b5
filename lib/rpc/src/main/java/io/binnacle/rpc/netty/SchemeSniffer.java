package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.function.Consumer;

/**
 * For ports that serve both TLS and plaintext: assumes TLS unless the first byte could start an HTTP/1 request or the
 * HTTP/2 preface.
 */
final class SchemeSniffer extends ByteToMessageDecoder {

    private final Consumer<ChannelPipeline> encrypt;

    SchemeSniffer(Consumer<ChannelPipeline> encrypt) {
        this.encrypt = encrypt;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        // starts a method or PRI
        boolean letter = in.getByte(in.readerIndex()) >= 'A' && in.getByte(in.readerIndex()) <= 'Z';
        if (letter) {
            ctx.pipeline().remove(this); // forwards the buffered bytes
            return;
        }
        ByteBuf first = in.readBytes(in.readableBytes());
        ChannelPipeline pipeline = ctx.pipeline();
        encrypt.accept(pipeline);
        pipeline.remove(this);
        pipeline.fireChannelRead(first); // replay from the head, through the TLS handler
        pipeline.fireChannelReadComplete();
    }
}
