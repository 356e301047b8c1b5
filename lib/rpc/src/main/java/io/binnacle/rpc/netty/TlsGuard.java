package io.binnacle.rpc.netty;

import io.binnacle.rpc.TlsSettings;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;

/**
 * Sits after a connection's TLS handler. Reports failed handshakes and, before forwarding any data, closes connections
 * whose client certificate is revoked or not valid for the client's source address. Owned by the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close is handled elsewhere
final class TlsGuard extends ChannelInboundHandlerAdapter {

    private final TlsSettings settings;
    private final AddressCheck addresses;
    private final TlsEncryption.Refusals refusals;
    private final ArrayDeque<Object> held = new ArrayDeque<>(); // data already read, held during a DNS lookup
    private ClientHello hello = ClientHello.NONE;
    private boolean waiting;
    private boolean refused;

    TlsGuard(TlsSettings settings, AddressCheck addresses, TlsEncryption.Refusals refusals) {
        this.settings = settings;
        this.addresses = addresses;
        this.refusals = refusals;
    }

    /** Checks the ClientHello and returns whether the handshake may proceed. */
    boolean acceptsHello(ChannelHandlerContext ctx, ClientHello came) {
        // A client that speaks only HTTP/1.1 needs no protocol negotiation.
        boolean unknown = !settings.protocols().isEmpty()
                && !came.protocols().isEmpty()
                && !came.protocols().contains("http/1.1")
                && came.protocols().stream().noneMatch(settings.protocols()::contains);
        if (!unknown) {
            hello = came;
            return true;
        }
        refuse(
                ctx,
                List.of(),
                "tls: client requested unsupported application protocols (" + came.offeredProtocols() + ")");
        Alert.NO_APPLICATION_PROTOCOL.end(ctx);
        return false;
    }

    /** Called when the server has no usable certificate. */
    void unusable(ChannelHandlerContext ctx, String why) {
        refuse(ctx, List.of(), why);
    }

    private void refuse(ChannelHandlerContext ctx, List<X509Certificate> presented, String why) {
        if (refused) return;
        refused = true;
        refusals.refused(Peer.of(ctx.channel()).address(), hello.serverName(), presented, why);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent done) {
            if (done.isSuccess()) {
                check(ctx);
            } else {
                failed(ctx, done.cause());
            }
        }
        ctx.fireUserEventTriggered(event);
    }

    private void failed(ChannelHandlerContext ctx, Throwable cause) {
        TlsFailure failure = TlsFailure.ofClient(cause, hello, ctx.channel());
        if (failure.text().isEmpty()) {
            refused = true; // the client disconnected: nothing to report
        } else {
            refuse(ctx, failure.presented(), failure.text());
        }
    }

    private void check(ChannelHandlerContext ctx) {
        List<X509Certificate> presented = Peer.of(ctx.channel()).certificates();
        if (presented.isEmpty()) return;
        if (!settings.verifyClientAddress() || !(ctx.channel().remoteAddress() instanceof InetSocketAddress remote)) {
            checkRevocations(ctx, presented);
            return;
        }
        CompletableFuture<String> flaw = addresses.flaw(presented.getFirst(), remote.getAddress());
        if (flaw.isDone()) {
            addressChecked(ctx, presented, flaw.join());
        } else {
            waiting = true;
            ctx.channel().config().setAutoRead(false);
            flaw.thenAccept(why -> NettyLoop.submit(ctx.executor(), () -> lookedUp(ctx, presented, why)));
        }
    }

    private void lookedUp(ChannelHandlerContext ctx, List<X509Certificate> presented, String flaw) {
        waiting = false;
        addressChecked(ctx, presented, flaw);
        for (Object message = held.poll(); message != null; message = held.poll()) channelRead(ctx, message);
        ctx.fireChannelReadComplete();
        ctx.channel().config().setAutoRead(true);
    }

    private void addressChecked(ChannelHandlerContext ctx, List<X509Certificate> presented, String flaw) {
        if (flaw.isEmpty()) {
            checkRevocations(ctx, presented);
        } else {
            refuse(ctx, presented, flaw);
            ctx.close();
        }
    }

    private void checkRevocations(ChannelHandlerContext ctx, List<X509Certificate> presented) {
        Path list = settings.revocations();
        if (list == null) return;
        String why = Revocations.find(list, presented);
        if (why.isEmpty()) return;
        refuse(ctx, presented, why);
        ctx.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (refused) {
            ReferenceCountUtil.release(message);
        } else if (waiting) {
            held.add(message);
        } else {
            ctx.fireChannelRead(message);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        for (Object message = held.poll(); message != null; message = held.poll()) ReferenceCountUtil.release(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        Throwable inner = cause instanceof DecoderException ? cause.getCause() : cause;
        // Handshake failures were already reported through the event; later TLS errors are the client's problem.
        if (inner instanceof SSLException || (refused && inner instanceof IOException)) {
            ctx.close();
        } else {
            ctx.fireExceptionCaught(cause);
        }
    }
}
