package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/**
 * Decides alone whether a connection is read: while its protocol wants more and its client takes what is sent to it. So
 * what a client makes the server write without window (header blocks, acknowledgements) is bounded by one read's worth
 * past the high-water mark of the socket. Owned by the connection's loop.
 */
final class ReadGate extends ChannelDuplexHandler {

    private @Nullable ChannelHandlerContext context;
    private boolean wanted = true;
    private boolean shut; // too much waits for the client
    private boolean heldBack; // a single read, asked for while the gate was shut

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    /** Whether the protocol takes more from the client. */
    void wanted(boolean more) {
        wanted = more;
        apply();
    }

    /** Switching it on asks for a read by itself. */
    private void apply() {
        Check.present(context).channel().config().setAutoRead(wanted && !shut);
    }

    @Override
    public void read(ChannelHandlerContext ctx) {
        if (shut) {
            heldBack = true;
        } else {
            ctx.read();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        ctx.fireChannelReadComplete(); // flushes
        if (!shut && !ctx.channel().isWritable()) {
            shut = true;
            apply();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        ctx.fireChannelWritabilityChanged();
        if (!shut || !ctx.channel().isWritable()) return;
        shut = false;
        boolean asked = heldBack;
        heldBack = false;
        apply();
        if (asked && !wanted) ctx.read();
    }
}
