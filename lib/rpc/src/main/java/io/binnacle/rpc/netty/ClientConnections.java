package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.binnacle.base.url.Lookups;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.FutureListener;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The client connections of one loop. Opens connections and briefly pools idle ones. Owned by the loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close is harmless; all other futures have listeners
final class ClientConnections {

    /** Servers close connections after 5 s of idleness, so reusing one close to that limit could lose a request. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Per server. The responses to a burst come together, and with fewer most of its requests would dial anew. */
    private static final int IDLE_MAX = 32;

    private static final int PORT_MAX = 65_535;
    private static final int HEADER_BYTES_MAX = 64 * 1024;
    private static final int CHUNK_BYTES_MAX = 64 * 1024;

    private final NettyLoop loop;
    private final RpcLoops loops;
    private final @Nullable TlsDialling encryption;
    private final @Nullable SocketAddress from;
    private final Lookups<String, InetAddress> lookups;
    private final CallLimiter turns;
    private final Map<HttpTarget, ArrayDeque<ClientConnection>> idle = new HashMap<>();

    ClientConnections(
            NettyLoop loop,
            RpcLoops loops,
            @Nullable TlsDialling encryption,
            @Nullable SocketAddress from,
            int callsMax,
            Lookups<String, InetAddress> lookups) {
        this.loop = loop;
        this.loops = loops;
        this.lookups = lookups;
        this.encryption = encryption;
        this.from = from;
        this.turns = new CallLimiter(loop, callsMax);
    }

    NettyLoop loop() {
        return loop;
    }

    /** In its turn, assigns the call an idle connection or opens a new one. Dial failures are reported to the call. */
    void open(HttpTarget target, long connectNanos, NettyClientCall call) {
        turns.take(target, call, () -> {
            try {
                find(target, connectNanos, call);
            } catch (RuntimeException | Error thrown) {
                broken(call, thrown);
            }
        });
    }

    private void broken(NettyClientCall call, Throwable thrown) {
        loop.failed(thrown);
        call.fail(String.valueOf(thrown.getMessage()));
    }

    private void find(HttpTarget target, long connectNanos, NettyClientCall call) {
        if (call.ended()) return;
        ClientConnection free = takeIdle(target);
        if (free != null) {
            free.serve(call);
            return;
        }
        if (target.secure() && encryption == null) {
            call.fail("TLS is not set up");
            return;
        }
        if (target.socketFile()) {
            SocketAddress file = loops.nativeAddress(UnixDomainSocketAddress.of(target.host()));
            new Dial(target, call, connectNanos, file).next();
            return;
        }
        if (target.port() < 0 || target.port() > PORT_MAX) { // member URLs may contain any number
            call.fail("dial tcp: address " + target.port() + ": invalid port");
            return;
        }
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(target.host());
        if (literal != null) {
            SocketAddress server = new InetSocketAddress(address(target.host(), literal), target.port());
            new Dial(target, call, connectNanos, server).next();
            return;
        }
        lookUp(target, connectNanos, call);
    }

    /**
     * The lookup and the connection each get the whole timeout. A lookup that takes longer goes on, and its result
     * serves the next attempt.
     */
    private void lookUp(HttpTarget target, long connectNanos, NettyClientCall call) {
        Loop calls = new CallLoop(loop, thrown -> broken(call, thrown), null, null);
        Loop.Timer timer =
                calls.schedule(() -> call.fail("dial tcp: lookup " + target.host() + ": i/o timeout"), connectNanos);
        lookups.find(target.host())
                .thenAccept(found -> calls.execute(() -> {
                    timer.cancel();
                    SocketAddress[] addresses = found.values().stream()
                            .map(each -> new InetSocketAddress(each, target.port()))
                            .toArray(SocketAddress[]::new);
                    if (addresses.length == 0) {
                        call.fail("dial tcp: " + found.failure());
                    } else {
                        new Dial(target, call, connectNanos, addresses).next();
                    }
                }));
    }

    private @Nullable ClientConnection takeIdle(HttpTarget target) {
        ArrayDeque<ClientConnection> waiting = idle.get(target);
        if (waiting == null) return null;
        ClientConnection free = waiting.pollLast();
        if (waiting.isEmpty()) idle.remove(target);
        return free;
    }

    private static InetAddress address(String host, byte[] literal) {
        try {
            return InetAddress.getByAddress(host, literal);
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible); // a parsed literal is always 4 or 16 bytes
        }
    }

    /** A connection attempt that tries each of a server's addresses in turn. */
    private final class Dial {
        private final HttpTarget target;
        private final NettyClientCall call;
        private final long deadlineNanos;
        private final SocketAddress[] addresses;
        private int tried;
        private boolean repeated;
        private String failure = ""; // the first address's error

        Dial(HttpTarget target, NettyClientCall call, long connectNanos, SocketAddress... addresses) {
            this.target = target;
            this.call = call;
            this.deadlineNanos = loop.nanoTime() + connectNanos;
            this.addresses = addresses;
        }

        /** Tries the next address, giving it its share of the remaining time. */
        void next() {
            long left = Math.max(1, deadlineNanos - loop.nanoTime());
            SocketAddress address = addresses[tried];
            connect(this, address, left / (addresses.length - tried++));
        }

        /** Tries the same address again, unless that has been done already. */
        boolean repeat() {
            if (repeated) return false;
            repeated = true;
            tried--;
            next();
            return true;
        }

        void failed(Throwable cause) {
            String where = target.socketFile() ? "unix " + target.host() : "tcp " + NettyHttpClient.hostOf(target);
            if (failure.isEmpty()) failure = "dial " + where + ": " + textOf(cause);
            if (tried < addresses.length && deadlineNanos - loop.nanoTime() > 0) {
                next();
            } else {
                call.fail(failure);
            }
        }
    }

    private void connect(Dial dial, SocketAddress address, long nanos) {
        HttpTarget target = dial.target;
        NettyClientCall call = dial.call;
        if (call.ended()) return;
        SslHandler tls;
        try {
            tls = target.secure() && encryption != null ? encryption.handler(ByteBufAllocator.DEFAULT, target) : null;
        } catch (GeneralSecurityException | IOException unusable) {
            call.fail(String.valueOf(unusable.getMessage()));
            return;
        }
        ClientConnection connection = new ClientConnection(this, target);
        int millis = Math.clamp(TimeUnit.NANOSECONDS.toMillis(nanos), 1, Integer.MAX_VALUE);
        Bootstrap bootstrap = new Bootstrap();
        if (!target.socketFile()) {
            bootstrap.option(ChannelOption.TCP_NODELAY, true).localAddress(from);
            loops.probing().forEach((option, value) -> bootstrap.option(RpcLoops.untyped(option), value));
        }
        bootstrap
                .group(loop.eventLoop())
                .channel(loops.clientChannel(target.socketFile()))
                .disableResolver()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis)
                .option(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(RpcConfig.SOCKET_BYTES_LOW, RpcConfig.SOCKET_BYTES_HIGH))
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        fill(channel, tls, connection, millis);
                    }
                })
                .connect(address)
                .addListener((ChannelFutureListener) done -> connected(done.channel(), done.cause(), dial, connection));
    }

    private static void fill(
            Channel channel, @Nullable SslHandler tls, ClientConnection connection, int handshakeMillis) {
        if (tls != null) {
            tls.setHandshakeTimeoutMillis(handshakeMillis);
            channel.pipeline().addLast(tls);
        }
        channel.pipeline()
                .addLast(new HttpClientCodec(
                        new HttpDecoderConfig()
                                .setMaxHeaderSize(HEADER_BYTES_MAX)
                                .setMaxInitialLineLength(HEADER_BYTES_MAX)
                                .setMaxChunkSize(CHUNK_BYTES_MAX),
                        false,
                        false));
        channel.pipeline().addLast(connection);
    }

    private void connected(Channel channel, @Nullable Throwable cause, Dial dial, ClientConnection connection) {
        if (cause != null) {
            dial.failed(cause);
            return;
        }
        NettyClientCall call = dial.call;
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            ready(connection, call, channel);
            return;
        }
        tls.handshakeFuture().addListener((FutureListener<Channel>) (Future<Channel> shaken) -> {
            if (shaken.isSuccess()) {
                ready(connection, call, channel);
                return;
            }
            boolean again = Check.present(encryption).worthRetrying(dial.target, tls, shaken.cause());
            if (!again || !dial.repeat()) call.fail(TlsFailure.ofServer(shaken.cause(), channel));
            channel.close();
        });
    }

    private static void ready(ClientConnection connection, NettyClientCall call, Channel channel) {
        if (call.ended()) {
            channel.close();
        } else {
            connection.serve(call);
        }
    }

    /** Uses the error messages of Go's dialler, which operators search for. */
    private static String textOf(Throwable cause) {
        return switch (cause) {
            case ConnectTimeoutException unused -> "i/o timeout";
            case NoRouteToHostException unused -> "connect: no route to host";
            case FileNotFoundException unused -> "connect: no such file or directory";
            case ConnectException unused -> "connect: connection refused";
            default -> String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        };
    }

    /** Pools a connection for the next request, unless the pool is full. */
    void keep(ClientConnection connection, HttpTarget target) {
        ArrayDeque<ClientConnection> waiting = idle.computeIfAbsent(target, unused -> new ArrayDeque<>());
        if (waiting.size() >= IDLE_MAX) {
            connection.close();
            return;
        }
        waiting.addLast(connection);
        connection.closeAfter(IDLE_NANOS);
    }

    /** Called when an idle connection has closed. */
    void gone(ClientConnection connection, HttpTarget target) {
        ArrayDeque<ClientConnection> waiting = idle.get(target);
        if (waiting != null && waiting.remove(connection) && waiting.isEmpty()) idle.remove(target);
    }
}
