package io.binnacle.rpc.netty;

import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;

/** Turns the bytes of an HTTP/1.x connection into requests, and answers into bytes. Owned by the connection's loop. */
final class HttpCodec extends CombinedChannelDuplexHandler<RequestDecoder, HttpResponseEncoder> {

    private boolean headOnly;

    HttpCodec(RequestDecoder requests) {
        init(requests, new Answers());
    }

    /** Whether the next answer is one to a {@code HEAD} request, which has no body whatever its header says. */
    void headOnly(boolean without) {
        headOnly = without;
    }

    private final class Answers extends HttpResponseEncoder {
        @Override
        protected boolean isContentAlwaysEmpty(HttpResponse answer) {
            return headOnly || super.isContentAlwaysEmpty(answer);
        }
    }
}
