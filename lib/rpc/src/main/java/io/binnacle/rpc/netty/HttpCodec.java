package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import org.jspecify.annotations.Nullable;

/** Decodes requests and encodes responses on an HTTP/1.x connection. Owned by the connection's loop. */
final class HttpCodec extends CombinedChannelDuplexHandler<RequestDecoder, HttpResponseEncoder> {
    private @Nullable ChannelHandlerContext context;

    private boolean headOnly;

    HttpCodec(RequestDecoder requests) {
        init(requests, new Answers());
    }

    /**
     * Sets whether the next response is for a {@code HEAD} request and therefore has no body, regardless of its
     * headers.
     */
    void headOnly(boolean without) {
        headOnly = without;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        super.handlerAdded(ctx);
        context = ctx;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed write ends the connection
    void writeEncoded(ByteBuf bytes) {
        Check.present(context).write(bytes);
    }

    private final class Answers extends HttpResponseEncoder {
        @Override
        protected boolean isContentAlwaysEmpty(HttpResponse answer) {
            return headOnly || super.isContentAlwaysEmpty(answer);
        }
    }
}
