package io.binnacle.rpc.netty;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;

/** Fatal TLS alerts, sent in plaintext before keys are established (RFC 8446 §6). */
enum Alert {
    INTERNAL_ERROR(80),
    /** The server supports none of the client's protocols. */
    NO_APPLICATION_PROTOCOL(120);

    private final int number;

    Alert(int number) {
        this.number = number;
    }

    /** Sends the alert from this position in the pipeline, then closes the connection. */
    @SuppressWarnings("FutureReturnValueIgnored") // the connection closes either way
    void end(ChannelHandlerContext ctx) {
        byte[] record = {21, 3, 3, 0, 2, 2, (byte) number}; // alert, TLS 1.2, length 2, fatal, alert code
        ctx.writeAndFlush(Unpooled.wrappedBuffer(record)).addListener(ChannelFutureListener.CLOSE);
    }
}
