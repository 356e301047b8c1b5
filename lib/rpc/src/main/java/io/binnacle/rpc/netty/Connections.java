package io.binnacle.rpc.netty;

import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.RpcObserver;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A server's open connections: builds their pipelines and counts, drains and stops them. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection, which is handled elsewhere
final class Connections {

    /**
     * The read size grows with the traffic: when a whole database is transferred, the cost of each pass through the
     * pipeline adds up.
     */
    private static final int READ_BYTES_MIN = 64;

    private static final int READ_BYTES_FIRST = 2048;
    private static final int READ_BYTES_MAX = 256 * 1024;
    private static final RecvByteBufAllocator READING =
            new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_FIRST, READ_BYTES_MAX);

    private final RpcLoops loops;
    private final RpcConfig config;
    private final List<MethodTable> tables;
    private final @Nullable HttpHandler http;
    private final RpcServer.@Nullable Encryption encryption;
    private final RpcObserver observer;
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private final List<Channel> listeners = new ArrayList<>(); // guarded by this
    private volatile boolean serving;
    private volatile boolean draining;

    Connections(
            RpcLoops loops,
            RpcConfig config,
            List<MethodTable> tables,
            @Nullable HttpHandler http,
            RpcServer.@Nullable Encryption encryption,
            RpcObserver observer) {
        this.loops = loops;
        this.config = config;
        this.tables = List.copyOf(tables);
        this.http = http;
        this.encryption = encryption;
        this.observer = observer;
    }

    int count() {
        return open.size();
    }

    synchronized void listener(Channel listener) {
        listeners.add(listener);
    }

    void serve() {
        serving = true;
        admit();
    }

    /** Accepts connections while below the limit; further ones wait in the kernel's backlog. */
    private synchronized void admit() {
        boolean room = serving && !draining && (config.connectionsMax() == 0 || open.size() < config.connectionsMax());
        for (Channel listener : listeners) listener.config().setAutoRead(room);
    }

    /** Builds the pipeline for a new connection. Runs on the connection's loop. */
    void accepted(Channel channel) {
        if (draining) {
            channel.close();
            return;
        }
        NettyLoop loop = loops.of(channel.eventLoop());
        open.add(channel);
        observer.connectionOpened(loop.index());
        HeadTimer timer = new HeadTimer(channel, config.headReadNanos());
        if (config.connectionsMax() > 0) admit();
        channel.closeFuture().addListener((ChannelFutureListener) _ -> {
            timer.stop();
            open.remove(channel);
            observer.connectionClosed(loop.index());
            if (config.connectionsMax() > 0) admit();
            if (draining && open.isEmpty()) gone.complete(null);
        });
        channel.config().setRecvByteBufAllocator(READING);
        ChannelPipeline pipeline = channel.pipeline();
        RpcServer.Encryption tls = encryption;
        if (tls != null) tls.encrypt(pipeline);
        ReadGate gate = new ReadGate();
        pipeline.addLast(new WriteGate(loop.outflow()));
        pipeline.addLast(gate);
        pipeline.addLast(new ProtocolSniffer(timer, (ctx, protocol) -> {
            switch (protocol) {
                case HTTP2 -> http2(ctx, loop);
                case HTTP1 -> http1(ctx, loop, gate, timer);
            }
        }));
        if (draining) channel.close(); // the drain may have run before this channel was in the set
    }

    private void http2(ChannelHandlerContext ctx, NettyLoop loop) {
        Peer peer = Peer.of(ctx.channel());
        HttpHandler handler = http;
        if (handler != null && !peer.secure() && tables.get(loop.index()).isEmpty()) {
            ctx.close();
            return;
        }
        // plaintext HTTP/2 is only for gRPC; over TLS every kind of client uses HTTP/2
        HttpHandler others = peer.secure() ? handler : null;
        Http2Codec codec = Http2Codec.of(config, peer.secure());
        ctx.pipeline().addLast(codec.batch());
        ctx.pipeline().addLast(new GrpcConnection(codec, config, loop, tables.get(loop.index()), peer, others));
        ctx.pipeline().addLast(new CloseOnHalfClose());
    }

    private void http1(ChannelHandlerContext ctx, NettyLoop loop, ReadGate gate, HeadTimer timer) {
        HttpHandler handler = http;
        if (handler == null) {
            ctx.close();
            return;
        }
        HttpCodec codec = new HttpCodec(new RequestDecoder(config.headerBytesMax(), READ_BYTES_MAX, timer));
        ctx.pipeline().addLast(codec);
        ctx.pipeline()
                .addLast(new HttpConnection(
                        loop, handler, Peer.of(ctx.channel()), gate, codec, config.bodySilenceNanos()));
    }

    /**
     * Closes the connection when an HTTP/2 client half-closes, since the client can no longer even send
     * acknowledgements.
     */
    private static final class CloseOnHalfClose extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof ChannelInputShutdownEvent) ctx.close();
            ctx.fireUserEventTriggered(event);
        }
    }

    /** Drains every connection; the future completes when none is left. */
    CompletableFuture<Void> drain() {
        draining = true;
        for (Channel channel : open) {
            channel.eventLoop().execute(() -> {
                ServedConnection served = served(channel);
                if (served == null) {
                    channel.close();
                } else {
                    served.drain();
                }
            });
        }
        if (open.isEmpty()) gone.complete(null);
        return gone;
    }

    /** Closes every socket behind the back of its handlers, which would say goodbye. */
    void abort() {
        draining = true;
        for (Channel channel : open) {
            channel.eventLoop().execute(() -> {
                ChannelHandlerContext first = channel.pipeline().firstContext();
                if (first != null) first.close();
            });
        }
    }

    /** Closes every connection immediately. */
    void stop() {
        for (Channel channel : open) {
            channel.eventLoop().execute(() -> {
                ServedConnection served = served(channel);
                if (served == null) {
                    channel.close();
                } else {
                    served.stop();
                }
            });
        }
    }

    private static @Nullable ServedConnection served(Channel channel) {
        ServedConnection grpc = channel.pipeline().get(GrpcConnection.class);
        return grpc != null ? grpc : channel.pipeline().get(HttpConnection.class);
    }
}
