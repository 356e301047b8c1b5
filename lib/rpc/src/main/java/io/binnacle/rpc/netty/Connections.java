package io.binnacle.rpc.netty;

import io.binnacle.rpc.HttpHandler;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A server's open connections: builds their pipelines and counts, drains and stops them. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection, which is handled elsewhere
final class Connections {

    /** Time for a handshake and a first request, before a connection may be closed to make room. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long SWEEP_NANOS = GRACE_NANOS / 5;
    private static final long PROBE_NANOS_MAX = 4 * GRACE_NANOS;

    private final RpcLoops loops;
    private final RpcConfig config;
    private final ServerLimits limits;
    private final SpareConnections spare;
    private final List<MethodTable> tables;
    private final @Nullable HttpHandler http;
    private final RpcServer.@Nullable Encryption encryption;
    private final Map<Channel, Long> open = new ConcurrentHashMap<>(); // accepted then, by its loop's clock
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private final List<Channel> listeners = new ArrayList<>(); // guarded by this
    private boolean sweeps; // guarded by this
    private volatile boolean serving;
    private volatile boolean draining;
    private volatile boolean shedding;

    Connections(
            RpcLoops loops,
            RpcConfig config,
            ServerLimits limits,
            List<MethodTable> tables,
            @Nullable HttpHandler http,
            RpcServer.@Nullable Encryption encryption) {
        this.loops = loops;
        this.config = config;
        this.limits = limits;
        this.spare = new SpareConnections(limits);
        this.tables = List.copyOf(tables);
        this.http = http;
        this.encryption = encryption;
    }

    int count() {
        return open.size();
    }

    synchronized void listener(Channel listener) {
        listeners.add(listener);
    }

    void serve() {
        if (serving) return;
        serving = true;
        limits.connections().onReached(this::admit);
        limits.connections().onFreed(this::admit);
        admit();
    }

    /** Accepts connections while below the limit; further ones wait in the kernel's backlog. */
    private synchronized void admit() {
        if (!serving || draining) return;
        boolean room = limits.connections().hasRoom();
        for (Channel listener : listeners) setAccepting(listener);
        if (room || sweeps || (!limits.closesIdle() && limits.probes().isEmpty())) return;
        sweeps = true;
        NettyLoop first = loops.at(0);
        first.execute(() -> first.schedule(this::sweep, SWEEP_NANOS));
    }

    /** Netty defers a stop that another thread asks for, which could then undo a later start. */
    private void setAccepting(Channel listener) {
        if (listener.eventLoop().inEventLoop()) {
            listener.config().setAutoRead(limits.connections().hasRoom() || spare.hasRoom());
        } else {
            loops.of(listener.eventLoop()).execute(() -> setAccepting(listener));
        }
    }

    private synchronized void sweep() {
        sweeps = false;
        for (Channel channel : limits.closesIdle() ? open.keySet() : spare.sweep()) {
            long now = loops.of(channel.eventLoop()).clock().nanos();
            long ageNanos = now - open.getOrDefault(channel, now);
            if (ageNanos < GRACE_NANOS) continue;
            boolean overdue = !limits.closesIdle() && ageNanos > PROBE_NANOS_MAX;
            NettyLoop.submit(channel.eventLoop(), () -> {
                ServedConnection served = served(channel);
                if (served == null || served.isIdle() || overdue) cut(channel);
            });
        }
        admit();
    }

    /** A listener's handler. Counts each connection before the next is accepted; {@link #accepted} runs later. */
    ChannelHandler counter() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object connection) {
                spare.accepted((Channel) connection);
                limits.connections().take(1);
                ctx.fireChannelRead(connection);
            }
        };
    }

    /** Builds the pipeline for a new connection. Runs on the connection's loop. */
    void accepted(Channel channel) {
        channel.closeFuture().addListener(unused -> {
            spare.closed(channel);
            limits.connections().give(1);
        });
        if (draining) {
            channel.close();
            return;
        }
        NettyLoop loop = loops.of(channel.eventLoop());
        open.put(channel, loop.clock().nanos());
        HeadTimer timer = new HeadTimer(channel, config.headReadNanos());
        channel.closeFuture().addListener((ChannelFutureListener) unused -> {
            timer.stop();
            open.remove(channel);
            if (draining && open.isEmpty()) gone.complete(null);
        });
        channel.config().setRecvByteBufAllocator(new ReadSizes());
        ChannelPipeline pipeline = channel.pipeline();
        RpcServer.Encryption tls = encryption;
        if (tls != null) tls.encrypt(pipeline);
        ReadGate gate = new ReadGate();
        WriteGate writes = new WriteGate(channel, loops.memory(), loop.ticker(limits.peers()));
        pipeline.addLast(writes);
        pipeline.addLast(gate);
        pipeline.addLast(new ProtocolSniffer(
                timer, new PartialInput(writes.account()), () -> shedding, (ctx, protocol) -> {
                    switch (protocol) {
                        case HTTP2 -> http2(ctx, loop, writes);
                        case HTTP1 -> http1(ctx, loop, writes, gate, timer);
                    }
                }));
        if (draining) channel.close(); // the drain may have run before this channel was in the set
    }

    private void http2(ChannelHandlerContext ctx, NettyLoop loop, WriteGate writes) {
        Peer peer = Peer.of(ctx.channel(), spare.mayAsk(ctx.channel()));
        HttpHandler handler = http;
        if (!peer.secure()
                && (shedding || (handler != null && tables.get(loop.index()).isEmpty()))) {
            ctx.close();
            return;
        }
        // plaintext HTTP/2 is only for gRPC; over TLS every kind of client uses HTTP/2
        HttpHandler others = peer.secure() ? handler : null;
        Http2Codec codec = Http2Codec.of(config, peer.secure(), limits.callBytes(), loops.memory());
        ctx.pipeline().addLast(codec.batch());
        ctx.pipeline().addLast(new GrpcConnection(codec, config, loop, writes, tables.get(loop.index()), peer, others));
        ctx.pipeline().addLast(new CloseOnHalfClose());
    }

    private void http1(ChannelHandlerContext ctx, NettyLoop loop, WriteGate writes, ReadGate gate, HeadTimer timer) {
        HttpHandler handler = http;
        if (handler == null) {
            ctx.close();
            return;
        }
        HttpCodec codec = new HttpCodec(new RequestDecoder(
                config.headerBytesMax(), ReadSizes.BYTES_MAX, timer, new PartialInput(writes.account())));
        ctx.pipeline().addLast(codec);
        ctx.pipeline()
                .addLast(new HttpConnection(
                        loop,
                        handler,
                        Peer.of(ctx.channel(), spare.mayAsk(ctx.channel())),
                        gate,
                        writes,
                        codec,
                        config.bodySilenceNanos()));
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
        forEachServed(ServedConnection::drain);
        if (open.isEmpty()) gone.complete(null);
        return gone;
    }

    /** See {@link RpcServer#shed}. */
    void shed(boolean now) {
        shedding = now;
        if (!now) return;
        for (Channel channel : open.keySet()) {
            NettyLoop.submit(channel.eventLoop(), () -> {
                if (served(channel) instanceof GrpcConnection) cut(channel);
            });
        }
    }

    /** Closes every socket without a last word. */
    void abort() {
        draining = true;
        // Responses travel through the loop's own queue, and would overtake a task in Netty's.
        for (Channel channel : open.keySet()) loops.of(channel.eventLoop()).execute(() -> cut(channel));
    }

    /** Closes a socket behind the back of its handlers, which would say goodbye. */
    private static void cut(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) first.close();
    }

    /** Closes every connection immediately. */
    void stop() {
        forEachServed(ServedConnection::stop);
    }

    /** Fails the open requests on these paths. Call after {@link #drain}. */
    void end(Predicate<String> paths) {
        forEachServed(served -> served.end(paths));
    }

    /** Runs on each connection's loop. Connections that speak no protocol yet are closed instead. */
    private void forEachServed(Consumer<ServedConnection> action) {
        for (Channel channel : open.keySet()) {
            NettyLoop.submit(channel.eventLoop(), () -> {
                ServedConnection served = served(channel);
                if (served == null) {
                    channel.close();
                } else {
                    action.accept(served);
                }
            });
        }
    }

    private static @Nullable ServedConnection served(Channel channel) {
        ServedConnection grpc = channel.pipeline().get(GrpcConnection.class);
        return grpc != null ? grpc : channel.pipeline().get(HttpConnection.class);
    }
}
