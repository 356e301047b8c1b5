package io.binnacle.base;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A relay passes TCP connections on to a server on loopback, and can make that server seem busy, far away, slow or cut
 * off. gRPC's own flow control takes whole messages, so a client that used it to be slow would look like one that has
 * stopped reading. Thread-safe.
 */
public final class TcpRelay implements AutoCloseable {
    /** What the relay passes. */
    public enum Speed {
        FULL,
        /** 128 kB/s each way on each connection. */
        SLOW,
        /** New connections fail. What is sent on the others arrives after the cut, as TCP would repeat it. */
        CUT
    }

    private static final Duration PER_PIECE = Duration.ofMillis(125);
    private static final int PIECE_BYTES = 16_000;
    private static final int DELAYED_PIECES_MAX = 4096;
    private static final int BACKLOG = 2048;

    private final InetSocketAddress server;
    private final ServerSocket listener;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final AtomicInteger breaks = new AtomicInteger();
    private volatile Supplier<Speed> speed = () -> Speed.FULL;
    private volatile Duration silence = Duration.ZERO;
    private volatile Duration oneWay = Duration.ZERO;
    private volatile @Nullable LongSupplier budgets;

    /** Listens on a port of the system's choice. */
    public TcpRelay(int serverPort) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), serverPort);
    }

    public TcpRelay(InetSocketAddress entrance, int serverPort) throws IOException {
        server = new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort);
        listener = new ServerSocket(entrance.getPort(), BACKLOG, entrance.getAddress());
        Thread.startVirtualThread(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Many threads ask for the speed, before each piece. */
    public TcpRelay atSpeed(Supplier<Speed> current) {
        speed = current;
        return this;
    }

    /** Each new connection passes nothing for this long. */
    public TcpRelay silentAtFirst(Duration time) {
        silence = time;
        return this;
    }

    /** Delays all data, without limiting the bandwidth. */
    public TcpRelay withRoundTrip(Duration time) {
        oneWay = time.dividedBy(2);
        return this;
    }

    /** Breaks each new connection once so many bytes have passed one way. Null spares all, the open ones too. */
    public TcpRelay breakingAfter(@Nullable LongSupplier bytes) {
        budgets = bytes;
        return this;
    }

    /** How many connections {@link #breakingAfter} has broken. */
    public int breaks() {
        return breaks.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                clients.add(client);
                LongSupplier drawn = budgets;
                long budgetBytes = drawn == null ? Long.MAX_VALUE : drawn.getAsLong();
                Thread.startVirtualThread(() -> relay(client, budgetBytes));
            }
        } catch (IOException closed) {
            // the owner has closed the listener
        }
    }

    private void relay(Socket client, long budgetBytes) {
        try (client;
                Socket onward = new Socket(Proxy.NO_PROXY)) {
            if (speed.get() == Speed.CUT || listener.isClosed()) return;
            onward.setReceiveBufferSize(1 << 16); // or the kernel would read megabytes ahead
            onward.connect(server);
            Thread.sleep(silence);
            Thread.startVirtualThread(() -> copy(client, onward, budgetBytes));
            copy(onward, client, budgetBytes);
        } catch (IOException | InterruptedException refused) {
            // the client sees its connection end
        } finally {
            clients.remove(client);
        }
    }

    private void copy(Socket from, Socket to, long budgetBytes) {
        byte[] piece = new byte[4 * PIECE_BYTES];
        Semaphore room = new Semaphore(DELAYED_PIECES_MAX);
        try (to;
                ScheduledExecutorService later =
                        Executors.newScheduledThreadPool(1, Thread.ofVirtual().factory())) {
            to.setTcpNoDelay(true);
            for (long leftBytes = budgetBytes; ; ) {
                boolean slow = speed.get() != Speed.FULL;
                int length = from.getInputStream().read(piece, 0, slow ? PIECE_BYTES : piece.length);
                while (speed.get() == Speed.CUT && !listener.isClosed()) Thread.sleep(PER_PIECE);
                if (length < 0) return;
                if (budgets != null && length > leftBytes) {
                    to.getOutputStream().write(piece, 0, (int) leftBytes); // in the middle of a message
                    breaks.incrementAndGet();
                    return;
                }
                leftBytes -= length;
                if (oneWay.isZero()) {
                    to.getOutputStream().write(piece, 0, length);
                } else {
                    byte[] kept = Arrays.copyOf(piece, length);
                    room.acquire();
                    var unused = later.schedule(() -> deliver(kept, to, room), oneWay.toNanos(), TimeUnit.NANOSECONDS);
                }
                if (slow) Thread.sleep(PER_PIECE.multipliedBy(length).dividedBy(PIECE_BYTES));
            }
        } catch (IOException | InterruptedException ended) {
            // closing passes the end on
        }
    }

    private static void deliver(byte[] piece, Socket to, Semaphore room) {
        try {
            to.getOutputStream().write(piece);
        } catch (IOException ended) {
            // the thread that reads this socket ends the connection
        } finally {
            room.release();
        }
    }

    /** Ends all connections, and refuses new ones. */
    public void unplug() throws IOException {
        listener.close();
        for (Socket client : clients) client.close();
    }

    @Override
    public void close() throws IOException {
        unplug();
    }
}
