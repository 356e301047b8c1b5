package io.binnacle.rpc.netty;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;

/** Fatal TLS alerts in plain text, before there are keys (RFC 8446 §6). */
enum Alert {
    /** The server has a problem of its own. */
    INTERNAL_ERROR(80),
    /** None of the client's protocols is served here. */
    NO_APPLICATION_PROTOCOL(120);

    private final int number;

    Alert(int number) {
        this.number = number;
    }

    /** Sends the alert from this place of the pipeline, then closes. */
    @SuppressWarnings("FutureReturnValueIgnored") // the connection ends either way
    void end(ChannelHandlerContext ctx) {
        byte[] record = {21, 3, 3, 0, 2, 2, (byte) number}; // of type alert, TLS 1.2, two bytes: fatal, the number
        ctx.writeAndFlush(Unpooled.wrappedBuffer(record)).addListener(ChannelFutureListener.CLOSE);
    }
}
