package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/**
 * Has sole control over reading from a connection: reads happen only while the protocol wants more input and the client
 * is consuming output. Writes that a client can trigger outside flow control (header blocks, acknowledgements) are
 * therefore limited to one read's worth beyond the socket's high-water mark. Owned by the connection's loop.
 */
final class ReadGate extends ChannelDuplexHandler {

    private @Nullable ChannelHandlerContext context;
    private boolean wanted = true;
    private boolean shut; // too much output is queued for the client
    private boolean heldBack; // a read was requested while the gate was shut

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    /** Sets whether the protocol wants more input from the client. */
    void wanted(boolean more) {
        wanted = more;
        apply();
    }

    /** Enabling auto-read itself triggers a read. */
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
