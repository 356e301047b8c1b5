package io.binnacle.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 connection (RFC 9113). The thread that {@link #run}s it reads and tells the calls what came; callers
 * write. Locks are taken one at a time, except that the writer's is held while a call is entered: streams must begin in
 * the order of their numbers.
 */
final class Connection implements AutoCloseable {
    private static final int SETTING_TABLE = 1;
    private static final int SETTING_PUSH = 2;
    private static final int SETTING_STREAMS = 3;
    private static final int SETTING_WINDOW = 4;
    private static final int SETTING_FRAME = 5;
    private static final int DEFAULT_WINDOW_BYTES = 65_535;
    private static final int DEFAULT_FRAME_BYTES = 1 << 14;
    private static final int WINDOW_BYTES = 16 << 20;
    private static final int HEADER_BYTES_MAX = 1 << 18;
    private static final int RESET_CANCEL = 8;
    private static final int ENHANCE_YOUR_CALM = 11;
    /**
     * Of the stream numbers there are: past it new calls go to a new connection, and those that are open have all the
     * time they want.
     */
    static final int LAST_ID = Integer.MAX_VALUE / 4 * 3;
    /** As much the system takes at once, whether or not anybody is there. */
    private static final int QUICK_BYTES = 1 << 14;

    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final byte[] NOTHING = {};
    private static final byte[] PROBE = {'b', 'i', 'n', 'n', 'a', 'c', 'l', 'e'};

    private final Link link;
    private final int keepaliveMillis;
    private final int keepaliveTimeoutMillis;
    private final boolean keepaliveIdle;
    private final int messageBytesMax;
    private final int lastId;
    private final FrameReader reader;
    private final FrameWriter writer;

    /** What was sent since the other end was last heard of. */
    private final AtomicLong unheardBytes = new AtomicLong();

    // Owned by the reading thread.
    private boolean greeted;
    private boolean probed;
    private int owedBytes;

    // Guarded by this.
    private final Map<Integer, Call> calls = new HashMap<>();
    private int nextId = 1;
    private long sendBytes = DEFAULT_WINDOW_BYTES;
    private int callSendBytes = DEFAULT_WINDOW_BYTES;
    private int frameBytesMax = DEFAULT_FRAME_BYTES;
    private int callsMax = Integer.MAX_VALUE;
    private boolean closing;
    private boolean toldToPingLess;

    Connection(Link link, ChannelSettings settings, int keepaliveMillis, int lastId) throws IOException {
        this.link = link;
        this.keepaliveMillis = keepaliveMillis;
        this.lastId = lastId;
        this.keepaliveTimeoutMillis = settings.keepaliveTimeoutMillis();
        this.keepaliveIdle = settings.keepaliveIdle();
        this.messageBytesMax = settings.messageBytesMax();
        this.reader = new FrameReader(link.socket().getInputStream(), this::silent);
        this.writer = new FrameWriter(link.socket().getOutputStream());
    }

    Peer peer() {
        return link.peer();
    }

    /** Says hello and waits for the server's settings, which come first. */
    void greet() throws IOException {
        link.socket().setSoTimeout(Dialer.STEP_MILLIS_MAX);
        try {
            writer.preface(SETTING_TABLE, 0, SETTING_PUSH, 0, SETTING_WINDOW, Call.WINDOW_BYTES);
            writer.numberFrame(FrameWriter.WINDOW_UPDATE, 0, WINDOW_BYTES - DEFAULT_WINDOW_BYTES);
        } catch (IOException e) {
            reader.next(); // a server that hung up has said why: it wants a certificate, for instance
            throw e;
        }
        reader.next();
        if (reader.type() != FrameWriter.SETTINGS) throw new Malformed("no HTTP/2 server");
        settings();
        greeted = true;
    }

    /** Reads until the connection ends. */
    void run() {
        String why = "";
        try {
            link.socket().setSoTimeout(keepaliveMillis);
            while (true) {
                reader.next();
                unheardBytes.set(0);
                if (probed) {
                    probed = false;
                    link.socket().setSoTimeout(keepaliveMillis);
                }
                handle();
            }
        } catch (IOException e) {
            why = String.valueOf(e.getMessage());
        } finally {
            link.close();
            endAll(new Status(Code.UNAVAILABLE, "error reading from server: " + why));
        }
    }

    /**
     * Nothing has come for a while: asks whether the server is there, if anybody waits for it or wants to know anyhow.
     */
    private void silent() throws IOException {
        if (!greeted || probed) throw new SocketTimeoutException("keepalive ping failed to receive ACK within timeout");
        boolean waited;
        synchronized (this) {
            waited = keepaliveIdle || !calls.isEmpty();
        }
        if (waited) {
            probed = true;
            link.socket().setSoTimeout(keepaliveTimeoutMillis);
            // others may be stuck in writing
            try (Alarm _ = new Alarm(TimeUnit.MILLISECONDS.toNanos(keepaliveTimeoutMillis), link::cut)) {
                writer.frameNow(FrameWriter.PING, 0, 0, PROBE, 0, PROBE.length);
            }
        }
    }

    // ---- calls

    /** Whether the server has ended the connection for being pinged too often. */
    synchronized boolean toldToPingLess() {
        return toldToPingLess;
    }

    /** Whether new calls may go this way. */
    synchronized boolean usable() {
        return !closing;
    }

    /** Begins a call with these header fields; null if the connection takes none any more, or not until some time. */
    @Nullable
    Call open(byte[] fields, long deadline, long until) throws InterruptedException {
        while (true) {
            if (!awaitRoom(until)) return null;
            synchronized (writer) {
                Call call;
                synchronized (this) {
                    if (closing) return null;
                    if (calls.size() >= callsMax) continue;
                    call = new Call(this, nextId, callSendBytes, deadline, messageBytesMax);
                    calls.put(nextId, call);
                    nextId += 2;
                    closing = nextId > lastId;
                }
                try {
                    writer.frame(FrameWriter.HEADERS, FrameWriter.END_HEADERS, call.id(), fields, 0, fields.length);
                } catch (IOException e) {
                    link.close(); // the reader sees it and ends the calls
                }
                return call;
            }
        }
    }

    private synchronized boolean awaitRoom(long until) throws InterruptedException {
        while (!closing && calls.size() >= callsMax) {
            long left = until == Call.FOREVER ? Long.MAX_VALUE : until - System.nanoTime();
            if (left <= 0) return false;
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return !closing;
    }

    /** Sends a message as the server's windows allow it. */
    void send(Call call, byte[] message, boolean last) throws InterruptedException {
        byte[] before = {
            0,
            (byte) (message.length >>> 24),
            (byte) (message.length >>> 16),
            (byte) (message.length >>> 8),
            (byte) message.length
        };
        int at = -before.length; // what comes before the message counts as bytes of it
        while (at < message.length) {
            int bytes = reserve(call, message.length - at);
            if (bytes <= 0) {
                return; // the call is over
            }
            int ahead = Math.min(bytes, Math.max(0, -at));
            byte[] head = Arrays.copyOfRange(
                    before, before.length + Math.min(0, at), before.length + Math.min(0, at) + ahead);
            int from = Math.max(0, at);
            int flags = last && at + bytes == message.length ? FrameWriter.END_STREAM : 0;
            boolean quick = unheardBytes.addAndGet(bytes) <= QUICK_BYTES || call.deadline() == Call.FOREVER;
            try (Alarm _ = quick ? null : new Alarm(call.deadline() - System.nanoTime(), () -> overdue(call))) {
                writer.data(flags, call.id(), head, message, from, bytes - ahead);
                writer.flush(); // the server opens its window for what it has seen
                at += bytes;
            } catch (IOException e) {
                link.close(); // the reader sees it and ends the calls
                return;
            }
        }
    }

    /**
     * The time of a call is over while it is being sent. Where the other end has vanished, nothing but the end of the
     * connection helps.
     */
    private void overdue(Call call) {
        if (writer.stuck(STUCK_NANOS)) {
            call.end(Status.DEADLINE);
            link.cut();
        }
    }

    /** How many bytes of a call may go into the next frame; waits for it. 0 where the call is over. */
    private int reserve(Call call, int wanted) throws InterruptedException {
        int mine = call.reserve(wanted);
        int bytes = 0;
        synchronized (this) {
            while (mine > 0 && sendBytes <= 0 && call.status() == null) {
                long left = call.deadline() == Call.FOREVER ? Long.MAX_VALUE : call.deadline() - System.nanoTime();
                if (left <= 0) break;
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            bytes = (int) Math.min(Math.min(mine, frameBytesMax), Math.max(0, sendBytes));
            sendBytes -= bytes;
        }
        if (bytes < mine) call.sendMore(mine - bytes);
        return bytes;
    }

    void halfClose(Call call) {
        write(FrameWriter.DATA, FrameWriter.END_STREAM, call.id(), NOTHING);
    }

    /** Tells the server that nobody waits for the call any more. */
    void reset(Call call) {
        boolean known;
        synchronized (this) {
            known = calls.remove(call.id()) != null;
            notifyAll();
        }
        if (known) {
            write(FrameWriter.RST_STREAM, 0, call.id(), new byte[] {0, 0, 0, RESET_CANCEL});
            closeIfDone();
        }
    }

    /** Takes no new calls; ends with the last one that there is. */
    void retire() {
        synchronized (this) {
            closing = true;
            notifyAll();
        }
        closeIfDone();
    }

    private void closeIfDone() {
        boolean done;
        synchronized (this) {
            done = closing && calls.isEmpty();
        }
        if (done) link.close();
    }

    /** Lets the server send more of a call. */
    void allow(Call call, int bytes) {
        try {
            writer.numberFrame(FrameWriter.WINDOW_UPDATE, call.id(), bytes);
        } catch (IOException e) {
            link.close();
        }
    }

    private void write(int type, int flags, int stream, byte[] payload) {
        try {
            writer.frameNow(type, flags, stream, payload, 0, payload.length);
        } catch (IOException e) {
            link.close(); // the reader sees it and ends the calls
        }
    }

    private void endAll(Status status) {
        List<Call> open;
        synchronized (this) {
            closing = true;
            open = new ArrayList<>(calls.values());
            calls.clear();
        }
        open.forEach(call -> call.end(status));
        wake();
    }

    /** Lets whoever waits for room or for the server's windows look again. */
    private synchronized void wake() {
        notifyAll();
    }

    @Override
    public void close() {
        endAll(Status.CANCELED);
        link.close();
    }

    // ---- what comes in

    private void handle() throws IOException {
        switch (reader.type()) {
            case FrameWriter.DATA -> data();
            case FrameWriter.HEADERS -> headers();
            case FrameWriter.RST_STREAM -> {
                int reset = reader.numberAt(0);
                end(reader.stream(), Status.ofReset(reset));
            }
            case FrameWriter.SETTINGS -> {
                if (!reader.has(FrameWriter.ACK)) settings();
            }
            case FrameWriter.PING -> {
                if (!reader.has(FrameWriter.ACK)) {
                    writer.frameNow(
                            FrameWriter.PING, FrameWriter.ACK, 0, reader.buffer(), reader.offset(), reader.length());
                }
            }
            case FrameWriter.GOAWAY -> goAway(reader.numberAt(0), reader.numberAt(4));
            case FrameWriter.WINDOW_UPDATE -> windowUpdate(reader.numberAt(0) & Integer.MAX_VALUE);
            case FrameWriter.PUSH_PROMISE, FrameWriter.CONTINUATION ->
                throw new Malformed("a frame of type " + reader.type() + " out of place");
            default -> {} // extensions are to be ignored
        }
    }

    private @Nullable Call call(int stream) {
        synchronized (this) {
            return calls.get(stream);
        }
    }

    private void end(int stream, Status status) {
        Call call;
        synchronized (this) {
            call = calls.remove(stream);
        }
        if (call != null) {
            call.end(status);
            wake();
            closeIfDone();
        }
    }

    private void data() throws IOException {
        int padding = reader.has(FrameWriter.PADDED)
                ? (reader.length() == 0 ? 1 : 1 + (reader.buffer()[reader.offset()] & 0xff))
                : 0;
        if (padding > reader.length()) throw new Malformed("more padding than frame");
        owedBytes += reader.length();
        if (owedBytes >= WINDOW_BYTES / 4) {
            writer.numberFrame(FrameWriter.WINDOW_UPDATE, 0, owedBytes);
            owedBytes = 0;
        }
        Call call = call(reader.stream());
        if (call == null) {
            return; // it was given up here
        }
        int skip = padding == 0 ? 0 : 1;
        int allowed =
                call.received(reader.buffer(), reader.offset() + skip, reader.length() - padding, reader.length());
        if (call.status() != null) {
            reset(call);
        } else if (reader.has(FrameWriter.END_STREAM)) {
            end(reader.stream(), Status.ofHttp("200"));
        } else if (allowed > 0) {
            writer.numberFrame(FrameWriter.WINDOW_UPDATE, reader.stream(), allowed);
        }
    }

    private void headers() throws IOException {
        int stream = reader.stream();
        boolean last = reader.has(FrameWriter.END_STREAM);
        int skip = reader.has(FrameWriter.PADDED) ? 1 : 0;
        int padding = skip == 0 ? 0 : reader.buffer()[reader.offset()] & 0xff;
        skip += reader.has(FrameWriter.PRIORITY) ? 5 : 0;
        if (skip + padding > reader.length()) throw new Malformed("more padding than frame");
        ByteArrayOutputStream block = new ByteArrayOutputStream(reader.length());
        block.write(reader.buffer(), reader.offset() + skip, reader.length() - skip - padding);
        while (!reader.has(FrameWriter.END_HEADERS)) {
            reader.next();
            if (reader.type() != FrameWriter.CONTINUATION
                    || reader.stream() != stream
                    || block.size() > HEADER_BYTES_MAX) {
                throw new Malformed("header fields that do not end");
            }
            block.write(reader.buffer(), reader.offset(), reader.length());
        }
        byte[] bytes = block.toByteArray();
        fields(stream, HeaderFields.decode(bytes, bytes.length), last);
    }

    private void fields(int stream, Map<String, String> fields, boolean last) {
        Call call = call(stream);
        if (call == null) return;
        String status = fields.getOrDefault(":status", "");
        if (last) {
            end(stream, Status.of(fields));
        } else if (!call.answered() && !status.startsWith("1")) { // 1xx: the answer is still to come
            boolean grpc = fields.getOrDefault("content-type", "").startsWith("application/grpc");
            if (!status.equals("200") || !grpc) {
                call.end(
                        status.equals("200")
                                ? new Status(Code.UNKNOWN, "unexpected content type of the answer")
                                : Status.ofHttp(status));
                reset(call);
            } else {
                call.answer();
            }
        }
    }

    private void settings() throws IOException {
        List<Call> open = List.of();
        long more = 0;
        synchronized (this) {
            for (int at = 0; at + 6 <= reader.length(); at += 6) {
                int value = reader.numberAt(at + 2);
                switch (reader.shortAt(at)) {
                    case SETTING_STREAMS -> callsMax = value < 0 ? Integer.MAX_VALUE : value;
                    case SETTING_WINDOW -> {
                        more += value - (long) callSendBytes;
                        callSendBytes = value;
                        open = new ArrayList<>(calls.values());
                    }
                    case SETTING_FRAME -> frameBytesMax = Math.max(DEFAULT_FRAME_BYTES, value);
                    default -> {} // nothing that matters to this side
                }
            }
            notifyAll();
        }
        for (Call call : open) call.sendMore(more);
        writer.frameNow(FrameWriter.SETTINGS, FrameWriter.ACK, 0, NOTHING, 0, 0);
    }

    private void windowUpdate(int bytes) {
        if (reader.stream() == 0) {
            synchronized (this) {
                sendBytes += bytes;
                notifyAll();
            }
            return;
        }
        Call call = call(reader.stream());
        if (call != null) call.sendMore(bytes);
    }

    /** The server takes no new calls; those behind {@code last} it has not looked at. */
    private void goAway(int last, int why) {
        List<Call> untouched;
        synchronized (this) {
            closing = true;
            toldToPingLess |= why == ENHANCE_YOUR_CALM;
            untouched = calls.values().stream().filter(call -> call.id() > last).toList();
            untouched.forEach(call -> calls.remove(call.id()));
        }
        Status status = new Status(Code.UNAVAILABLE, "the connection is draining", true);
        untouched.forEach(call -> call.end(status));
        wake();
        closeIfDone();
    }
}
