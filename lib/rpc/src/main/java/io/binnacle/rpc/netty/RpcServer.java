package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.unix.Errors;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectableChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serves gRPC methods and HTTP/1.1 handlers on any number of listeners. Lifecycle: {@link Builder#bind} (the kernel
 * queues connections, but they are not served yet), {@link #serve}, {@link #shutdownGracefully}. Methods may be called
 * from any thread except an event loop.
 */
public final class RpcServer implements AutoCloseable {

    private static final int BACKLOG = 4096;
    private static final long NOTICE_MILLIS = 100;
    private static final long CLOSE_SECONDS = 5;

    private final RpcLoops loops;
    private final List<Channel> listeners = new ArrayList<>();
    private final List<Path> files = new ArrayList<>(); // Unix socket files
    private final Connections connections;

    private RpcServer(RpcLoops loops, Connections connections) {
        this.loops = loops;
        this.connections = connections;
    }

    /** Encrypts connections. Its handlers go at the front of each pipeline. */
    @FunctionalInterface
    public interface Encryption {
        /** Sets up encryption on a connection whose pipeline is still empty. Called on the connection's loop. */
        void encrypt(ChannelPipeline pipeline);
    }

    public static Builder builder(RpcLoops loops) {
        return new Builder(loops);
    }

    /** Builds a server. */
    public static final class Builder {
        private final RpcLoops loops;
        private final List<RpcMethod> methods = new ArrayList<>();
        private RpcConfig config = RpcConfig.defaults();
        private RpcObserver observer = RpcObserver.NONE;
        private @Nullable HttpHandler http;
        private @Nullable Encryption encryption;
        private ServerLimits limits = ServerLimits.none();
        private boolean reusePort;

        private Builder(RpcLoops loops) {
            this.loops = loops;
        }

        public Builder methods(List<RpcMethod> offered) {
            methods.addAll(offered);
            return this;
        }

        /** Sets the handler for HTTP/1.x requests. Without one, such connections are closed. */
        public Builder http(HttpHandler handler) {
            http = handler;
            return this;
        }

        /** Sets the limits of each connection. */
        public Builder config(RpcConfig each) {
            config = each;
            return this;
        }

        /** Sets the limits of all connections together. */
        public Builder limits(ServerLimits all) {
            limits = all;
            return this;
        }

        public Builder observer(RpcObserver hears) {
            observer = hears;
            return this;
        }

        /**
         * Whether other sockets may listen on the same addresses, each taking a share of the connections
         * ({@code SO_REUSEPORT}).
         */
        public Builder reusePort(boolean shared) {
            reusePort = shared;
            return this;
        }

        /** Encrypts every connection. */
        public Builder encryption(Encryption tls) {
            encryption = tls;
            return this;
        }

        /**
         * Binds the addresses (host and port, or a {@link java.net.UnixDomainSocketAddress}). Connections wait in the
         * kernel until {@link RpcServer#serve} is called.
         *
         * @throws BindException with the system's error message, if it rejects an address; listeners already bound are
         *     closed
         * @throws IOException if binding fails for another reason; listeners already bound are closed
         */
        public RpcServer bind(List<? extends SocketAddress> addresses) throws IOException {
            List<MethodTable> tables = new ArrayList<>();
            for (int loop = 0; loop < loops.count(); loop++) tables.add(new MethodTable(methods, observer, loop));
            Connections connections = new Connections(loops, config, limits, tables, http, encryption);
            RpcServer server = new RpcServer(loops, connections);
            for (SocketAddress address : addresses) server.bind(address, reusePort);
            return server;
        }
    }

    private void bind(SocketAddress address, boolean reusePort) throws IOException {
        boolean tcp = address instanceof InetSocketAddress;
        if (address instanceof UnixDomainSocketAddress unix) {
            Files.deleteIfExists(unix.getPath()); // left over from an unclean shutdown
            files.add(unix.getPath());
        }
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops.group())
                .channel(loops.channelOf(address))
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.AUTO_READ, false)
                .handler(connections.counter())
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(RpcConfig.SOCKET_BYTES_LOW, RpcConfig.SOCKET_BYTES_HIGH))
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        connections.accepted(channel);
                    }
                });
        if (tcp) {
            bootstrap.option(ChannelOption.SO_REUSEADDR, true).childOption(ChannelOption.TCP_NODELAY, true);
            loops.probing().forEach((option, value) -> bootstrap.childOption(RpcLoops.untyped(option), value));
            if (reusePort) bootstrap.option(loops.reusePort(), true);
        }
        var bound = bootstrap.bind(loops.nativeAddress(address)).awaitUninterruptibly();
        Throwable cause = bound.cause();
        if (cause != null) {
            close();
            throw refusal(cause);
        }
        listeners.add(bound.channel());
        connections.listener(bound.channel());
    }

    /**
     * Converts a bind failure to the form the JDK's sockets use. The epoll exception prefixes the kernel's message with
     * the system call name.
     */
    private static IOException refusal(Throwable cause) {
        if (!(cause instanceof Errors.NativeIoException)) {
            return cause instanceof IOException failed ? failed : new IOException(cause);
        }
        String text = String.valueOf(cause.getMessage());
        BindException refused =
                new BindException(text.substring(text.indexOf(": ") + 1).strip());
        refused.initCause(cause);
        return refused;
    }

    /** The addresses bound, in the order given, with the port the system chose where 0 was asked for. */
    public List<SocketAddress> addresses() {
        List<SocketAddress> addresses = new ArrayList<>();
        for (Channel listener : listeners) addresses.add(listener.localAddress());
        return addresses;
    }

    /** The port of the first listener. */
    public int port() {
        Check.that(!listeners.isEmpty(), "no listener");
        return listeners.getFirst().localAddress() instanceof InetSocketAddress inet ? inet.getPort() : -1;
    }

    /** Begins to accept connections. */
    public void serve() {
        connections.serve();
    }

    public int connectionCount() {
        return connections.count();
    }

    /**
     * Closes the listeners, asks all clients to disconnect and lets open calls finish. Calls still open at the deadline
     * fail with UNAVAILABLE. The future completes once all connections are closed.
     */
    public CompletableFuture<Void> shutdownGracefully(long deadlineNanos) {
        return shutdownGracefully(deadlineNanos, path -> false);
    }

    /**
     * The same, but calls on these paths would never finish. They fail once their clients had time to hear of the
     * shutdown.
     */
    public CompletableFuture<Void> shutdownGracefully(long deadlineNanos, Predicate<String> endless) {
        closeListeners();
        CompletableFuture<Void> gone = connections.drain();
        var loop = loops.at(0).eventLoop();
        var ending = loop.scheduleWithFixedDelay(
                () -> connections.end(endless), NOTICE_MILLIS, NOTICE_MILLIS, TimeUnit.MILLISECONDS);
        var stopping = loop.schedule(connections::stop, deadlineNanos, TimeUnit.NANOSECONDS);
        return gone.whenComplete((result, failure) -> {
            ending.cancel(false);
            stopping.cancel(false);
        });
    }

    /**
     * Begins or ends a time in which all gRPC connections are dropped, the open ones too. A gRPC client prefers
     * another server only if it cannot connect. Other requests are still served, on new connections. Thread-safe.
     */
    public void shed(boolean now) {
        connections.shed(now);
    }

    /** Drops all connections without a last word, as a dying process does. Does not wait; call {@link #close} next. */
    public void abort() {
        connections.abort();
    }

    private void closeListeners() {
        for (Channel listener : listeners) release(listener);
        for (Path file : files) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException kept) {
                // The next server to bind this path removes it.
            }
        }
        files.clear();
    }

    /** Closes a listener, and waits until its port is free. */
    private static void release(Channel listener) {
        if (!listener.isOpen()) return;
        listener.close().awaitUninterruptibly();
        if (!(listener.unsafe() instanceof AbstractNioChannel.NioUnsafe nio)) return;
        CompletableFuture<Void> free = new CompletableFuture<>();
        NettyLoop.submit(listener.eventLoop(), () -> onceDeregistered(nio.ch(), listener.eventLoop(), free));
        free.completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS).join();
    }

    /** A socket of the JDK goes on listening after its close, until its loop has selected once more. */
    private static void onceDeregistered(SelectableChannel socket, EventLoop loop, CompletableFuture<Void> free) {
        if (socket.isRegistered() && !free.isDone()) {
            var unused = loop.schedule(() -> onceDeregistered(socket, loop, free), 0, TimeUnit.NANOSECONDS);
        } else {
            free.complete(null);
        }
    }

    /** Closes everything immediately and waits up to five seconds for that to complete. */
    @Override
    public void close() {
        closeListeners();
        CompletableFuture<Void> gone = connections.drain();
        connections.stop();
        gone.completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS).join();
    }
}
