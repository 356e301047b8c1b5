package io.binnacle.client;

import io.binnacle.base.Code;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 connection (RFC 9113). The thread that calls {@link #run} reads frames and dispatches them to calls;
 * callers do the writing.
 *
 * <p>Locks are taken in the order writer, connection, call. The writer's lock is held while a call is registered,
 * because streams must start in id order, and a sender checks its call's status under the connection's lock. A call
 * never enters the connection while holding its own lock.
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
    /** The stream id after which new calls use a new connection. Open calls can still take as long as they need. */
    static final int LAST_ID = Integer.MAX_VALUE / 4 * 3;
    /** The kernel accepts this many bytes without blocking, even if the peer is gone. */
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
    private final boolean paced;
    private final FrameReader reader;
    private final FrameWriter writer;

    /** Bytes sent since anything was last received from the peer. */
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

    Connection(Link link, ChannelSettings settings, int keepaliveMillis, int lastId, boolean paced) throws IOException {
        this.paced = paced;
        this.link = link;
        this.keepaliveMillis = keepaliveMillis;
        this.lastId = lastId;
        this.keepaliveTimeoutMillis = settings.keepaliveTimeoutMillis();
        this.keepaliveIdle = settings.keepaliveIdle();
        this.messageBytesMax = settings.messageBytesMax();
        this.reader = new FrameReader(link.input(settings.gatherMillis()), this::silent);
        this.writer = new FrameWriter(link.socket().getOutputStream());
    }

    Peer peer() {
        return link.peer();
    }

    /** Sends the preface and waits for the server's settings, which must be its first frame. */
    void greet() throws IOException {
        link.socket().setSoTimeout(Dialer.STEP_MILLIS_MAX);
        try {
            int window = paced ? Call.PACED_WINDOW_BYTES : Call.WINDOW_BYTES;
            writer.preface(SETTING_TABLE, 0, SETTING_PUSH, 0, SETTING_WINDOW, window);
            writer.numberFrame(FrameWriter.WINDOW_UPDATE, 0, WINDOW_BYTES - DEFAULT_WINDOW_BYTES);
        } catch (IOException e) {
            reader.next(); // surfaces the server's reason for closing, e.g. a missing certificate
            throw e;
        }
        reader.next();
        if (reader.type() != FrameWriter.SETTINGS) throw new Malformed("not an HTTP/2 server");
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
     * Called when nothing has been received for a while. Pings the server if calls are open or idle keepalive is
     * enabled.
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
            // other threads may be stuck writing
            Alarm alarm = new Alarm(TimeUnit.MILLISECONDS.toNanos(keepaliveTimeoutMillis), link::cut);
            try (alarm) {
                writer.frameNow(FrameWriter.PING, 0, 0, PROBE, 0, PROBE.length);
            }
        }
    }

    // ---- calls

    /** The keepalive interval for later connections: twice this one's if the server complained of too many pings. */
    synchronized int nextKeepaliveMillis() {
        return toldToPingLess ? (int) Math.min(Integer.MAX_VALUE, 2L * keepaliveMillis) : keepaliveMillis;
    }

    /** Whether this connection accepts new calls. */
    synchronized boolean usable() {
        return !closing;
    }

    /**
     * Starts a call with these header fields. Returns null if the connection is closing or no stream becomes available
     * in time.
     */
    @Nullable
    Call open(byte[] fields, long deadline, long until) throws InterruptedException {
        while (true) {
            if (!awaitRoom(until)) return null;
            synchronized (writer) {
                Call call;
                synchronized (this) {
                    if (closing) return null;
                    if (calls.size() >= callsMax) continue;
                    call = new Call(this, nextId, callSendBytes, deadline, messageBytesMax, paced);
                    calls.put(nextId, call);
                    nextId += 2;
                    closing = nextId > lastId;
                }
                try {
                    writer.frame(FrameWriter.HEADERS, FrameWriter.END_HEADERS, call.id(), fields, 0, fields.length);
                } catch (IOException e) {
                    link.close(); // the reader notices and fails the calls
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

    /** Sends a message, subject to the server's flow control windows. */
    void send(Call call, byte[] message, boolean last) throws InterruptedException {
        byte[] before =
                ByteBuffer.allocate(Call.PREFIX_BYTES).putInt(1, message.length).array();
        int at = -before.length; // negative offsets address the message prefix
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
            Alarm alarm = quick ? null : new Alarm(call.deadline() - System.nanoTime(), () -> overdue(call));
            try (alarm) {
                writer.data(flags, call.id(), head, message, from, bytes - ahead);
                at += bytes;
            } catch (IOException e) {
                link.close(); // the reader notices and fails the calls
                return;
            }
        }
    }

    /**
     * Called when a call's deadline expires during a write. If the peer has vanished, only closing the connection
     * unblocks the write.
     */
    private void overdue(Call call) {
        if (writer.stuck(STUCK_NANOS)) {
            call.end(Status.DEADLINE);
            link.cut();
        }
    }

    /**
     * Waits for send window and returns how many of the call's bytes may go in the next frame; 0 if the call has ended.
     */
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

    /** Notifies the server that the call was cancelled. */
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

    /** Stops accepting new calls and closes once the last open call ends. */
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

    /** Sends a window update for a call. */
    void allow(Call call, int bytes) {
        write(
                FrameWriter.WINDOW_UPDATE,
                0,
                call.id(),
                ByteBuffer.allocate(4).putInt(bytes).array());
    }

    private void write(int type, int flags, int stream, byte[] payload) {
        try {
            writer.frameNow(type, flags, stream, payload, 0, payload.length);
        } catch (IOException e) {
            link.close(); // the reader notices and fails the calls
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

    /** Wakes threads waiting for a free stream or for send window. */
    private synchronized void wake() {
        notifyAll();
    }

    @Override
    public void close() {
        endAll(Status.CANCELED);
        link.close();
    }

    // ---- inbound frames

    private void handle() throws IOException {
        switch (reader.type()) {
            case FrameWriter.DATA -> data();
            case FrameWriter.HEADERS -> headers();
            case FrameWriter.RST_STREAM -> end(reader.stream(), Status.ofReset(reader.numberAt(0)));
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
                throw new Malformed("unexpected frame of type " + reader.type());
            default -> {} // extension frames must be ignored
        }
    }

    private synchronized @Nullable Call call(int stream) {
        return calls.get(stream);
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
        if (padding > reader.length()) throw new Malformed("padding exceeds the frame length");
        owedBytes += reader.length();
        if (owedBytes >= WINDOW_BYTES / 4) {
            writer.numberFrame(FrameWriter.WINDOW_UPDATE, 0, owedBytes);
            owedBytes = 0;
        }
        Call call = call(reader.stream());
        if (call == null) {
            return; // cancelled locally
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
        if (skip + padding > reader.length()) throw new Malformed("padding exceeds the frame length");
        ByteArrayOutputStream block = new ByteArrayOutputStream(reader.length());
        block.write(reader.buffer(), reader.offset() + skip, reader.length() - skip - padding);
        while (!reader.has(FrameWriter.END_HEADERS)) {
            reader.next();
            if (reader.type() != FrameWriter.CONTINUATION
                    || reader.stream() != stream
                    || block.size() > HEADER_BYTES_MAX) {
                throw new Malformed("header block is unterminated or too large");
            }
            block.write(reader.buffer(), reader.offset(), reader.length());
        }
        fields(stream, HeaderFields.decode(block.toByteArray()), last);
    }

    private void fields(int stream, Map<String, String> fields, boolean last) {
        Call call = call(stream);
        if (call == null) return;
        String status = fields.getOrDefault(":status", "");
        if (last) {
            end(stream, Status.of(fields));
        } else if (!call.answered() && !status.startsWith("1")) { // 1xx: the final response is still to come
            boolean grpc = fields.getOrDefault("content-type", "").startsWith("application/grpc");
            if (!status.equals("200") || !grpc) {
                call.end(
                        status.equals("200")
                                ? new Status(Code.UNKNOWN, "unexpected content type in the response")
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
                    default -> {} // irrelevant to this client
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

    /** Handles GOAWAY: the server accepts no new calls and has not processed those after {@code last}. */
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
