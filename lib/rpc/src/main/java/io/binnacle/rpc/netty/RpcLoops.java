package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.binnacle.rpc.Loop;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannelOption;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import jdk.net.ExtendedSocketOptions;

/**
 * The event loops that servers run on, using epoll if available and NIO otherwise. All of a member's listeners share
 * one set, so a loop index identifies the same thread for all of them.
 */
public final class RpcLoops implements AutoCloseable {

    private static final String MACHINE_ID = "io.netty.machineId";
    private static final int PROBE_SECONDS = 30; // idle time, as in etcd
    private static final int PROBE_AGAIN_SECONDS = 15;

    private final boolean epoll;
    private final MultiThreadIoEventLoopGroup group;
    private final List<NettyLoop> loops;
    private final ServerMemory memory;

    private RpcLoops(boolean epoll, MultiThreadIoEventLoopGroup group, List<NettyLoop> loops, ServerMemory memory) {
        this.epoll = epoll;
        this.group = group;
        this.loops = loops;
        this.memory = memory;
    }

    /**
     * Starts the event loops.
     *
     * @param count the number of loops, at least one
     * @param threadName the thread name prefix, to which a number is appended
     * @param failures called on a loop with any unexpected exception thrown there; one thrown for a request, which has
     *     then been terminated, arrives as a {@link io.binnacle.rpc.RequestFailure}. The loop always keeps running
     */
    public static RpcLoops start(int count, String threadName, Consumer<Throwable> failures) {
        // Only used in channel ids, which we never read. If it is unset, Netty scans all network interfaces for one and
        // logs a warning if it finds none.
        if (System.getProperty(MACHINE_ID) == null) System.setProperty(MACHINE_ID, "02:00:00:00:00:00");
        return start(Epoll.isAvailable(), count, threadName, ServerMemory.ofProcess(), System::nanoTime, failures);
    }

    /** Starts loops on the JDK's sockets. Loads no native library and sets no system property. */
    public static RpcLoops startPureJava(int count, String threadName, Consumer<Throwable> failures) {
        return start(false, count, threadName, ServerMemory.ofProcess(), System::nanoTime, failures);
    }

    /** {@code nanoTime} drives only the {@link LoopClock}s. */
    static RpcLoops start(
            boolean epoll,
            int count,
            String threadName,
            ServerMemory memory,
            LongSupplier nanoTime,
            Consumer<Throwable> failures) {
        Check.that(count >= 1, "at least one event loop is required");
        IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        MultiThreadIoEventLoopGroup group =
                new MultiThreadIoEventLoopGroup(count, new DefaultThreadFactory(threadName, true), io);
        List<NettyLoop> loops = new ArrayList<>();
        for (EventExecutor executor : group) {
            NettyLoop loop =
                    new NettyLoop(loops.size(), (EventLoop) executor, new LoopClock(nanoTime), memory, failures);
            var unused = executor.scheduleWithFixedDelay(loop::tick, 0, LoopClock.TICK_NANOS, TimeUnit.NANOSECONDS);
            loops.add(loop);
        }
        return new RpcLoops(epoll, group, List.copyOf(loops), memory);
    }

    /** The loops, by index. */
    public List<Loop> loops() {
        return List.copyOf(loops);
    }

    /** What all connections on these loops may buffer. */
    public ServerMemory memory() {
        return memory;
    }

    NettyLoop at(int index) {
        return loops.get(index);
    }

    @SuppressWarnings("ReferenceEquality")
    NettyLoop of(EventLoop eventLoop) {
        for (NettyLoop loop : loops) {
            if (loop.eventLoop() == eventLoop) return loop;
        }
        throw new Check.BrokenInvariant("channel belongs to another event loop group");
    }

    /** The underlying loop behind a service's view of it. */
    NettyLoop of(Loop loop) {
        NettyLoop own = loops.get(loop.index());
        Check.that(own == (loop instanceof CallLoop view ? view.whole() : loop), "loop belongs to another group");
        return own;
    }

    int count() {
        return loops.size();
    }

    MultiThreadIoEventLoopGroup group() {
        return group;
    }

    Class<? extends ServerChannel> channelOf(SocketAddress address) {
        if (address instanceof UnixDomainSocketAddress) {
            return epoll ? EpollServerDomainSocketChannel.class : NioServerDomainSocketChannel.class;
        }
        return epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /**
     * TCP keep-alive options, so that the kernel detects dead peers on idle connections and middleboxes do not drop
     * those connections.
     */
    Map<ChannelOption<?>, Object> probing() {
        return epoll
                ? Map.of(
                        ChannelOption.SO_KEEPALIVE,
                        true,
                        EpollChannelOption.TCP_KEEPIDLE,
                        PROBE_SECONDS,
                        EpollChannelOption.TCP_KEEPINTVL,
                        PROBE_AGAIN_SECONDS)
                : Map.of(
                        ChannelOption.SO_KEEPALIVE,
                        true,
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
                        PROBE_SECONDS,
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
                        PROBE_AGAIN_SECONDS);
    }

    @SuppressWarnings("unchecked") // each option is paired with a value of its type
    static ChannelOption<Object> untyped(ChannelOption<?> option) {
        return (ChannelOption<Object>) option;
    }

    ChannelOption<Boolean> reusePort() {
        return epoll ? UnixChannelOption.SO_REUSEPORT : NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT);
    }

    Class<? extends Channel> clientChannel(boolean socketFile) {
        if (socketFile) return epoll ? EpollDomainSocketChannel.class : NioDomainSocketChannel.class;
        return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    SocketAddress nativeAddress(SocketAddress address) {
        return epoll && address instanceof UnixDomainSocketAddress unix
                ? new DomainSocketAddress(unix.getPath().toString())
                : address;
    }

    /** Stops the threads and closes any open connections. Waits up to five seconds. */
    @Override
    public void close() {
        group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }
}
