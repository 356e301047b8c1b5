package io.binnacle.prove.pressure;

import com.google.protobuf.ByteString;
import io.binnacle.base.TcpRelay;
import io.binnacle.base.TcpRelay.Speed;
import io.binnacle.prove.pressure.Role.Access;
import io.binnacle.prove.pressure.Role.Pace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The connections and threads of one role's clients, from the moment at which the workload begins. */
final class Group implements AutoCloseable {
    /** Of a distant client. */
    static final Duration ROUND_TRIP = Duration.ofMillis(400);

    private static final Duration PAUSE = Duration.ofSeconds(3);
    /** HTTP/2's initial window, which a client keeps on a slow link. */
    private static final int SLOW_WINDOW_BYTES = 65_535;

    private static final int VALUES = 1 << 16;
    private static final ByteString NOISE = noise();

    private final List<Connection> connections = new ArrayList<>();
    private final @Nullable TcpRelay link;
    private final boolean paused;
    private final long readsFromNanos;

    Group(InetSocketAddress server, Access access, Tally tally) throws IOException {
        paused = access.pace() == Pace.PAUSED;
        readsFromNanos = System.nanoTime() + (paused ? PAUSE.toNanos() : 0);
        link = switch (access.pace()) {
            case FAST, PAUSED -> null;
            case SLOW -> slowLink(server, Duration.ofSeconds(4));
            case LASTINGLY_SLOW -> slowLink(server, Duration.ofSeconds(14));
            case ALWAYS_SLOW -> new TcpRelay(server.getPort()).atSpeed(() -> Speed.SLOW);
            case DISTANT -> new TcpRelay(server.getPort()).withRoundTrip(ROUND_TRIP);
        };
        boolean slow = link != null && access.pace() != Pace.DISTANT;
        InetSocketAddress address = link == null ? server : new InetSocketAddress(server.getAddress(), link.port());
        if (access.json()) connections.add(new JsonConnection(address));
        while (!access.json() && connections.size() < access.connections()) {
            connections.add(new GrpcConnection(
                    address, grpc -> slow ? grpc.flowControlWindow(SLOW_WINDOW_BYTES) : grpc, tally::loseConnection));
        }
    }

    private static TcpRelay slowLink(InetSocketAddress server, Duration slow) throws IOException {
        long fastFromNanos = System.nanoTime() + slow.toNanos();
        return new TcpRelay(server.getPort())
                .atSpeed(() -> System.nanoTime() < fastFromNanos ? Speed.SLOW : Speed.FULL);
    }

    Connection connection(int client) {
        return connections.get(client % connections.size());
    }

    /** Waits while the role is paused. */
    void awaitReading() throws InterruptedException {
        Thread.sleep(Duration.ofNanos(readsFromNanos - System.nanoTime()));
    }

    /** The same, but a pause lasts up to twice as long until this is done. A busy machine then builds a backlog too. */
    void awaitReading(CountDownLatch done) throws InterruptedException {
        awaitReading();
        if (paused) {
            var _ = done.await(readsFromNanos + PAUSE.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    /** Runs so many clients at once and waits for all. An interrupt is passed on to them. */
    static void together(int clients, IntConsumer client) {
        List<? extends Future<?>> running;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            running = IntStream.range(0, clients)
                    .mapToObj(number -> threads.submit(() -> client.accept(number)))
                    .toList();
        }
        rethrow(running);
    }

    /** Clients tally what a server does to them, so an exception is a fault of the proof. */
    static void rethrow(List<? extends Future<?>> ended) {
        for (Future<?> each : ended) {
            if (each.state() == Future.State.FAILED) throw new IllegalStateException(each.exceptionNow());
        }
    }

    /** A value that differs from those of other numbers, and costs no memory. */
    static ByteString value(int number, int bytes) {
        return NOISE.substring(number % VALUES, number % VALUES + bytes);
    }

    private static ByteString noise() {
        byte[] bytes = new byte[VALUES + (2 << 20)];
        new SplittableRandom(0).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /** Fails the calls that are under way. */
    void abandon() {
        connections.forEach(Connection::close);
    }

    @Override
    public void close() throws IOException {
        abandon();
        if (link != null) link.close();
    }
}
