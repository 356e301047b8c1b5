package io.binnacle.rpc.netty;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.function.Consumer;

/**
 * Replaces the TLS handler while the server's certificate is unusable: responds to the ClientHello with an alert and
 * closes the connection.
 */
final class InternalErrorAlert extends ChannelInboundHandlerAdapter {

    private final String why;
    private final Consumer<String> refused;
    private boolean said;

    InternalErrorAlert(String why, Consumer<String> refused) {
        this.why = why;
        this.refused = refused;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ReferenceCountUtil.release(message);
        if (said) return;
        said = true;
        refused.accept(why);
        Alert.INTERNAL_ERROR.end(ctx);
    }
}
