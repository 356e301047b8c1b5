package io.binnacle.client;

import io.binnacle.base.Code;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Distributes calls round-robin over interchangeable servers. Connections are opened on first use, kept open, and
 * reopened with increasing backoff. Unresponsive servers are skipped. Thread-safe.
 */
public final class Channel implements AutoCloseable {
    /** How long a call waits for one server before also trying the next. */
    private static final long STAGGER_NANOS = 50_000_000;

    private static final int CONNECTING_MAX = 16;
    private static final long PAUSE_NANOS_MIN = 1_000_000_000;
    private static final long PAUSE_NANOS_MAX = 120_000_000_000L;
    private static final double PAUSE_GROWTH = 1.6;
    private static final double PAUSE_JITTER = 0.2;

    private final ChannelSettings settings;
    private final int lastId;
    private final boolean paced;
    // Guarded by this.
    private final List<Seat> seats = new ArrayList<>();
    private int turn;
    private int connecting;
    private boolean closed;
    private int keepaliveMillis;

    /** Creates a channel without connecting. */
    public Channel(ChannelSettings settings) {
        this(settings, Connection.LAST_ID, false);
    }

    /** Creates a channel whose calls take in no more than {@link Call#PACED_WINDOW_BYTES} that were not asked for. */
    public static Channel paced(ChannelSettings settings) {
        return new Channel(settings, Connection.LAST_ID, true);
    }

    /** Creates a channel whose connections accept new calls up to the given stream id. */
    Channel(ChannelSettings settings, int lastId, boolean paced) {
        this.paced = paced;
        this.settings = settings;
        this.lastId = lastId;
        this.keepaliveMillis = settings.keepaliveMillis();
        for (Endpoint endpoint : settings.endpoints()) seats.add(new Seat(endpoint));
        // Avoid having every client start with the first endpoint; any value that varies between runs will do.
        this.turn = Math.floorMod(System.nanoTime() / 1_000, seats.size());
    }

    /**
     * Starts a call once a connection is available. If none is available before the deadline, returns a call that has
     * already failed.
     *
     * @param path {@code /package.Service/Method}
     * @param metadata the request metadata, in ASCII
     * @param deadline the deadline for the whole call on the {@link System#nanoTime} clock, or {@link Call#FOREVER}
     */
    public Call start(String path, Map<String, String> metadata, long deadline) throws InterruptedException {
        Call call = start(path, metadata, deadline, deadline);
        return call == null ? new Call(overdue()) : call;
    }

    /**
     * Starts a call with a separate limit on the wait for a connection, for callers that need to regain control
     * periodically.
     *
     * @param until when to stop waiting for a connection, on the {@link System#nanoTime} clock, or {@link Call#FOREVER}
     * @return null if no connection was available by then
     */
    public @Nullable Call start(String path, Map<String, String> metadata, long deadline, long until)
            throws InterruptedException {
        while (true) {
            Seat seat = ready(until);
            if (seat == null) return closed() ? new Call(Status.CANCELED) : null;
            Connection connection = seat.connection;
            Call call = connection == null
                    ? null
                    : connection.open(fields(path, seat.endpoint, metadata, deadline), deadline, until);
            if (call != null) return call;
            if (until != Call.FOREVER && until - System.nanoTime() <= 0) return null;
        }
    }

    /**
     * Starts a call to one of the {@link #connected} servers.
     *
     * @return null if its connection is gone, or has no free stream by {@code until}
     */
    public @Nullable Call start(Endpoint server, String path, Map<String, String> metadata, long deadline, long until)
            throws InterruptedException {
        Connection connection = connectionTo(server);
        return connection == null ? null : connection.open(fields(path, server, metadata, deadline), deadline, until);
    }

    private synchronized @Nullable Connection connectionTo(Endpoint server) {
        for (Seat seat : seats) {
            if (seat.endpoint.equals(server) && seat.isUsable()) return seat.connection;
        }
        return null;
    }

    /** The servers that take calls, from the one whose turn it is. Empty if there is none by {@code until}. */
    public synchronized List<Endpoint> connected(long until) throws InterruptedException {
        Seat first = ready(until);
        if (first == null) return List.of();
        List<Endpoint> usable = new ArrayList<>(seats.size());
        for (int i = 0, from = seats.indexOf(first); i < seats.size(); i++) {
            Seat seat = seats.get((from + i) % seats.size());
            if (seat.isUsable()) usable.add(seat.endpoint);
        }
        return List.copyOf(usable);
    }

    /**
     * Replaces the endpoints, of which there must be at least one. Calls to removed endpoints run to completion.
     *
     * @return whether the endpoints changed
     */
    public synchronized boolean move(List<Endpoint> endpoints) {
        List<Endpoint> before = seats.stream().map(seat -> seat.endpoint).toList();
        if (endpoints.isEmpty() || (before.size() == endpoints.size() && before.containsAll(endpoints))) return false;
        for (Seat seat : seats) {
            if (!endpoints.contains(seat.endpoint)) seat.retire();
        }
        seats.removeIf(seat -> seat.retired);
        for (Endpoint endpoint : endpoints) {
            if (!before.contains(endpoint)) seats.add(new Seat(endpoint));
        }
        notifyAll();
        return true;
    }

    /**
     * Connects to all servers ahead of the first call and waits for one connection.
     *
     * @param until when to stop waiting, on the {@link System#nanoTime} clock
     * @return true if connected; false if all servers failed or the wait timed out
     */
    public synchronized boolean connect(long until) throws InterruptedException {
        while (!closed) {
            if (usable(0) != null) return true;
            seats.forEach(Seat::connect);
            long left = until - System.nanoTime();
            if (left <= 0 || seats.stream().noneMatch(seat -> seat.connecting)) return false;
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return false;
    }

    /** A server that is connected now, or null. */
    public synchronized @Nullable Peer peer() {
        Seat seat = usable(0);
        Connection connection = seat == null ? null : seat.connection;
        return connection == null ? null : connection.peer();
    }

    private synchronized int keepaliveMillis() {
        return keepaliveMillis;
    }

    public synchronized boolean closed() {
        return closed;
    }

    private byte[] fields(String path, Endpoint endpoint, Map<String, String> metadata, long deadline) {
        ByteArrayOutputStream block = new ByteArrayOutputStream(256);
        HeaderFields.append(block, ":method", "POST");
        HeaderFields.append(block, ":scheme", settings.tls() == null ? "http" : "https");
        HeaderFields.append(block, ":path", path);
        HeaderFields.append(block, ":authority", settings.authority(endpoint));
        HeaderFields.append(block, "content-type", "application/grpc");
        HeaderFields.append(block, "user-agent", settings.userAgent());
        HeaderFields.append(block, "te", "trailers");
        if (deadline != Call.FOREVER) HeaderFields.append(block, "grpc-timeout", timeout(deadline - System.nanoTime()));
        metadata.forEach((name, value) -> HeaderFields.append(block, name, value));
        return block.toByteArray();
    }

    /** Formats a timeout for the gRPC header: at most eight digits and a unit. */
    static String timeout(long nanos) {
        long left = Math.max(1, nanos);
        if (left < 100_000_000L) return left + "n";
        if (left < 100_000_000_000L) return left / 1_000 + "u";
        return left < 100_000_000_000_000L
                ? left / 1_000_000 + "m"
                : Math.min(99_999_999L, left / 1_000_000_000L) + "S";
    }

    private synchronized @Nullable Seat ready(long deadline) throws InterruptedException {
        int at = turn % seats.size();
        turn = at + 1;
        while (!closed) {
            at %= seats.size(); // the list may have shrunk
            Seat seat = seats.get(at);
            seat.connect();
            Seat usable = usable(at);
            if (usable != null) return usable;
            long now = System.nanoTime();
            long left = deadline == Call.FOREVER ? Long.MAX_VALUE : deadline - now;
            if (left <= 0) return null;
            long pause = seats.size() > 1
                    ? STAGGER_NANOS
                    : seat.connecting ? Long.MAX_VALUE : Math.max(1, seat.dueNanos - now);
            TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, pause));
            if (!seat.connecting || System.nanoTime() - now >= STAGGER_NANOS) at++;
        }
        return null;
    }

    /** The first server with a usable connection, starting at the given index; null if there is none. */
    private @Nullable Seat usable(int from) {
        for (int i = 0; i < seats.size(); i++) {
            Seat seat = seats.get((from + i) % seats.size());
            if (seat.isUsable()) return seat;
        }
        return null;
    }

    /** The status explaining why no connection is available. */
    public synchronized Status overdue() {
        for (Seat seat : seats) {
            if (!seat.trouble.isEmpty()) {
                return new Status(
                        Code.DEADLINE_EXCEEDED,
                        "latest balancer error: connection error: desc = \"" + seat.trouble + "\"");
            }
        }
        return Status.DEADLINE;
    }

    @Override
    public void close() {
        List<Connection> open = new ArrayList<>();
        synchronized (this) {
            closed = true;
            for (Seat seat : seats) {
                if (seat.connection != null) open.add(seat.connection);
            }
            notifyAll();
        }
        open.forEach(Connection::close);
    }

    /** One of the servers. Its fields are guarded by the channel; its thread lives as long as its connection. */
    private final class Seat implements Runnable {
        private final Endpoint endpoint;
        private volatile @Nullable Connection connection;
        private boolean connecting;
        private int failures;
        private long dueNanos = System.nanoTime();
        private String trouble = "";
        /** Whether this endpoint has been removed from the channel. */
        private boolean retired;

        Seat(Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        boolean isUsable() {
            Connection open = connection;
            return open != null && open.usable();
        }

        /** Stops accepting new calls. */
        void retire() {
            retired = true;
            Connection open = connection;
            if (open != null) open.retire();
        }

        /** Starts connecting if there is no connection and the backoff has elapsed. */
        void connect() {
            boolean none = !isUsable();
            if (none && !connecting && Channel.this.connecting < CONNECTING_MAX && System.nanoTime() - dueNanos >= 0) {
                if (connection != null) learnFrom(connection); // its thread may not have left yet
                connecting = true;
                Channel.this.connecting++;
                settings.threads().newThread(this).start();
            }
        }

        @Override
        public void run() {
            Connection made = null;
            String why = "";
            try {
                Link link = Dialer.dial(endpoint, settings, Dialer.HTTP2);
                made = greeted(link);
            } catch (IOException e) {
                why = Dialer.trouble(endpoint, e);
            } catch (IllegalArgumentException e) { // invalid host or path
                // or the endpoint would never be dialed again
                why = "transport: Error while dialing: " + e.getMessage();
            } catch (RuntimeException | Error unexpected) {
                var unused = entered(null, "transport: Error while dialing: " + unexpected);
                throw unexpected;
            }
            if (entered(made, why)) {
                Connection mine = Objects.requireNonNull(made);
                try {
                    mine.run();
                } finally {
                    left(mine);
                }
            }
        }

        private Connection greeted(Link link) throws IOException {
            boolean greeted = false;
            try {
                Connection made = new Connection(link, settings, keepaliveMillis(), lastId, paced);
                made.greet();
                greeted = true;
                return made;
            } finally {
                if (!greeted) link.close();
            }
        }

        private boolean entered(@Nullable Connection made, String why) {
            synchronized (Channel.this) {
                connecting = false;
                Channel.this.connecting--;
                Channel.this.notifyAll();
                if (made == null) {
                    double pause = Math.min(PAUSE_NANOS_MAX, PAUSE_NANOS_MIN * Math.pow(PAUSE_GROWTH, failures++));
                    double jitter =
                            1 + PAUSE_JITTER * (2 * ThreadLocalRandom.current().nextDouble() - 1);
                    dueNanos = System.nanoTime() + (long) (pause * jitter);
                    trouble = why;
                    return false;
                }
                failures = 0;
                trouble = "";
                if (!closed && !retired) {
                    connection = made;
                    return true;
                }
            }
            made.close();
            return false;
        }

        private void learnFrom(Connection ended) {
            keepaliveMillis = Math.max(keepaliveMillis, ended.nextKeepaliveMillis());
        }

        private void left(Connection mine) {
            synchronized (Channel.this) {
                if (connection == mine) connection = null;
                learnFrom(mine);
                dueNanos = System.nanoTime();
                Channel.this.notifyAll();
            }
        }
    }
}
