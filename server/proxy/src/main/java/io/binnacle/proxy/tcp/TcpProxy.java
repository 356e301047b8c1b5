package io.binnacle.proxy.tcp;

import io.binnacle.base.Threads;
import io.binnacle.base.text.GoDuration;
import io.binnacle.client.TcpDialer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Accepts connections and forwards each to an endpoint, byte for byte. Endpoints that refuse connections are skipped
 * until they respond again. Connections beyond a limit wait in the kernel.
 */
final class TcpProxy implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TcpProxy.class);
    private static final int BUFFER_BYTES = 32 << 10;
    private static final int DIAL_MILLIS_MAX = (int) TimeUnit.SECONDS.toMillis(30);

    /** Both buffers and both threads. */
    private static final int CONNECTION_BYTES = 2 * BUFFER_BYTES + (16 << 10);

    private static final int OWN_DESCRIPTORS = 96; // for classes, lookups and probes
    private static final long PAUSE_MILLIS = 100;
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ServerSocket listener;
    private final Endpoints endpoints;
    private final long retryNanos;
    private final int connectionsMax;
    private final Semaphore room;
    private long nextWarningNanos = System.nanoTime(); // owned by the accepting thread

    /** Takes a bound socket; {@code retryNanos} is the interval between probes of inactive endpoints. */
    TcpProxy(ServerSocket listener, Endpoints endpoints, long retryNanos, int connectionsMax) {
        this.listener = listener;
        this.endpoints = endpoints;
        this.retryNanos = retryNanos > 0 ? retryNanos : TimeUnit.MINUTES.toNanos(5);
        this.connectionsMax = connectionsMax;
        this.room = new Semaphore(connectionsMax);
    }

    /** The clients that fit into half of the heap, with two descriptors each. */
    static int connectionsMax(long spareDescriptors, long heapBytes) {
        long descriptors = Math.max(spareDescriptors - OWN_DESCRIPTORS, spareDescriptors / 2);
        return Math.clamp(Math.min(descriptors / 2, heapBytes / 2 / CONNECTION_BYTES), 1, Integer.MAX_VALUE);
    }

    /** Serves until it is closed or interrupted. */
    void run() throws InterruptedException {
        LOG.atInfo()
                .addKeyValue(
                        "endpoints",
                        endpoints.all().stream().map(Endpoint::address).toList())
                .log("ready to proxy client requests");
        Threads.virtual("retry", LOG::error).start(this::retry);
        while (!listener.isClosed()) {
            if (room.availablePermits() == 0) warn("too many client connections; further ones wait", "");
            if (room.tryAcquire(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) accept();
        }
    }

    private void accept() throws InterruptedException {
        try {
            Socket client = listener.accept();
            Threads.virtual("client", LOG::error).start(() -> serve(client));
        } catch (IOException failed) { // such as a host without descriptors; open connections go on
            room.release();
            if (listener.isClosed()) return;
            warn("failed to accept a connection; retrying", String.valueOf(failed.getMessage()));
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private void warn(String message, String error) {
        long now = System.nanoTime();
        if (now - nextWarningNanos < 0) return;
        nextWarningNanos = now + QUIET_NANOS;
        LoggingEventBuilder line = LOG.atWarn().addKeyValue("max", connectionsMax);
        (error.isEmpty() ? line : line.addKeyValue("error", error)).log(message);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    private void serve(Socket client) {
        try (client) {
            TcpDialer.probe(client);
            Socket server = dial();
            if (server == null) return;
            try (server) {
                Thread back = Threads.virtual("answers", LOG::error).start(() -> {
                    try {
                        pass(server, client);
                    } finally {
                        shut(client);
                        shut(server);
                    }
                });
                pass(client, server);
                shut(server);
                back.join();
            }
        } catch (IOException gone) {
            LOG.debug("a connection ended", gone);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            room.release();
        }
    }

    /** Connects to the first endpoint, in selection order, that accepts. Returns null if none does. */
    private @Nullable Socket dial() {
        // terminates: each failed endpoint is deactivated
        for (Endpoint next = endpoints.next(); next != null; next = endpoints.next()) {
            try {
                return connected(next);
            } catch (IOException refused) {
                endpoints.deactivate(next);
                warnOfRefusal("deactivated endpoint", next, refused);
            }
        }
        return null;
    }

    private static Socket connected(Endpoint endpoint) throws IOException {
        return TcpDialer.dial(endpoint.host(), endpoint.port(), DIAL_MILLIS_MAX);
    }

    private void warnOfRefusal(String message, Endpoint endpoint, IOException refused) {
        String why = String.valueOf(refused.getMessage()).toLowerCase(Locale.ROOT);
        LOG.atWarn()
                .addKeyValue("address", endpoint.address())
                .addKeyValue("interval", GoDuration.format(retryNanos))
                .addKeyValue("error", "dial tcp " + endpoint.address() + ": connect: " + why)
                .log(message);
    }

    /** Copies one direction until it ends. */
    private static void pass(Socket from, Socket to) {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) out.write(buffer, 0, read);
        } catch (IOException ended) {
            LOG.trace("one direction of a connection ended", ended);
        }
    }

    /** Closes both directions when either side ends, as etcd's gateway does. */
    private static void shut(Socket socket) {
        try {
            socket.close();
        } catch (IOException already) {
            LOG.trace("closing", already);
        }
    }

    private void retry() {
        while (!listener.isClosed()) {
            try {
                Thread.sleep(TimeUnit.NANOSECONDS.toMillis(retryNanos));
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return;
            }
            for (Endpoint endpoint : endpoints.inactive()) {
                Threads.virtual("probe", LOG::error).start(() -> tryAgain(endpoint));
            }
        }
    }

    private void tryAgain(Endpoint endpoint) {
        try {
            connected(endpoint).close();
            endpoints.activate(endpoint);
            LOG.atInfo().addKeyValue("address", endpoint.address()).log("activated");
        } catch (IOException refused) {
            warnOfRefusal("failed to activate endpoint (stay inactive for another interval)", endpoint, refused);
        }
    }
}
