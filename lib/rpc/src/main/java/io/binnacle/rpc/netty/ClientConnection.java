package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One HTTP/1.1 connection to a server. Serves one call at a time and is idle in between. Owned by its loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection, which is handled elsewhere
final class ClientConnection extends ChannelInboundHandlerAdapter implements NettyLoop.Flushable {

    private final ClientConnections owner;
    private final HttpTarget target;
    private @Nullable ChannelHandlerContext context;
    private @Nullable NettyClientCall call;
    private Loop.@Nullable Timer idleTimer;
    private boolean interim; // reading a 1xx response; the final one follows
    private boolean reusable;
    private boolean answering; // the current call's response has started
    private boolean flushAsked;
    private @Nullable String why; // why the connection is being aborted

    ClientConnection(ClientConnections owner, HttpTarget target) {
        this.owner = owner;
        this.target = target;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    ChannelHandlerContext context() {
        return Check.present(context);
    }

    void serve(NettyClientCall next) {
        Check.that(call == null, "the connection is in use by another call");
        if (idleTimer != null) idleTimer.cancel();
        idleTimer = null;
        call = next;
        reusable = false;
        answering = false;
        next.attached(this);
    }

    void closeAfter(long nanos) {
        idleTimer = owner.loop().schedule(this::close, nanos);
    }

    /** Closes the connection without notifying the call. */
    void close() {
        call = null;
        context().close();
    }

    void touch() {
        if (flushAsked) return;
        flushAsked = true;
        owner.loop().flushLater(this);
    }

    @Override
    public void flushNow() {
        flushAsked = false;
        context().flush();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        try {
            NettyClientCall present = call;
            if (present == null) { // unsolicited response
                ctx.close();
            } else if (message instanceof HttpObject part
                    && !part.decoderResult().isSuccess()) {
                breakOff(
                        ctx,
                        "malformed HTTP response: "
                                + part.decoderResult().cause().getMessage());
            } else if (message instanceof HttpResponse head && head.status().code() < 100) {
                breakOff(ctx, "malformed HTTP status code \"" + head.status().code() + "\"");
            } else {
                if (message instanceof HttpResponse head) head(present, head);
                if (message instanceof HttpContent content) body(present, content);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void head(NettyClientCall present, HttpResponse head) {
        int status = head.status().code();
        interim = status >= 100 && status < 200;
        if (interim) return;
        answering = true;
        reusable = HttpUtil.isKeepAlive(head);
        present.head(status, HttpFields.metadata(head.headers()));
    }

    private void body(NettyClientCall present, HttpContent content) {
        if (!interim && !answering) return; // closed after an interim response; reported on close
        if (!interim && content.content().isReadable()) {
            present.chunk(Bytes.of(ByteBufUtil.getBytes(content.content())));
        }
        if (!(content instanceof LastHttpContent)) return;
        if (interim) {
            interim = false;
            return;
        }
        if (call != present) return; // aborted by its receiver
        call = null;
        boolean keep = reusable && present.bodyComplete() && context().channel().isActive();
        context().channel().config().setAutoRead(true); // undo any pause by the finished call
        if (keep) {
            owner.keep(this, target);
        } else {
            context().close();
        }
        present.complete();
    }

    private void breakOff(ChannelHandlerContext ctx, String text) {
        why = text;
        ctx.close();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        NettyClientCall present = call;
        if (present != null && ctx.channel().isWritable()) owner.loop().execute(present::resumed);
        ctx.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (idleTimer != null) idleTimer.cancel();
        owner.gone(this, target);
        NettyClientCall present = call;
        call = null;
        if (present != null) present.fail(why != null ? why : answering ? "unexpected EOF" : "EOF");
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        boolean network = cause instanceof IOException || cause instanceof DecoderException;
        // a receiver threw: report it, then close regardless
        if (!network) owner.loop().failed(cause);
        Throwable inner = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        breakOff(
                ctx,
                inner instanceof SSLException
                        ? TlsFailure.ofServer(inner, ctx.channel())
                        : String.valueOf(cause.getMessage()));
    }
}
