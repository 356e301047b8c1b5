package io.binnacle.client;

import io.binnacle.base.Code;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One call. A single thread receives the responses; any thread may send, one at a time. On a {@linkplain Channel#paced
 * paced} channel, a message that does not fit the window stays in the server until {@link #take} asks for it.
 */
public final class Call {
    /** The maximum number of unconsumed bytes a server may send, unless a single message is larger. */
    static final int WINDOW_BYTES = 4 << 20;
    /** The same for a paced call, whatever the size of the message. */
    public static final int PACED_WINDOW_BYTES = 16 << 10;
    /** No deadline. */
    public static final long FOREVER = Long.MAX_VALUE;

    /** To a slow reader the server sends each step in one burst, during which its other clients wait. */
    private static final int WINDOW_STEP_BYTES = 128 << 10;

    static final int PREFIX_BYTES = 5;
    private static final int BODY_BYTES_AT_ONCE = 1 << 20; // a declared length is trusted only as data arrives

    private static final byte[] NO_BODY = {};

    private final @Nullable Connection connection;
    private final int id;
    private final long deadline;
    private final int messageBytesMax;
    private final boolean paced;
    // The following fields are guarded by this.
    private final ArrayDeque<byte[]> messages = new ArrayDeque<>();
    private final byte[] prefix = new byte[PREFIX_BYTES];
    private int prefixBytes;
    private byte[] body = NO_BODY;
    private int bodyBytes;
    private int bodyLength = -1;
    /** The total size of the complete messages in the queue. */
    private long waitingBytes;
    /** Bytes received but not yet returned to the server's window, less those that were granted ahead. */
    private long owedBytes;
    /** Whether the reader of a paced call has asked for the message that is arriving. */
    private boolean demanded;

    private long sendBytes;
    private boolean answered;
    private @Nullable Status status;

    Call(Connection connection, int id, long sendBytes, long deadline, int messageBytesMax, boolean paced) {
        this.paced = paced;
        this.connection = connection;
        this.id = id;
        this.sendBytes = sendBytes;
        this.deadline = deadline;
        this.messageBytesMax = messageBytesMax;
    }

    /** Creates a call that failed before reaching a server. */
    Call(Status status) {
        this.connection = null;
        this.id = 0;
        this.deadline = FOREVER;
        this.messageBytesMax = 0;
        this.paced = false;
        this.status = status;
    }

    int id() {
        return id;
    }

    long deadline() {
        return deadline;
    }

    /** The peer of the call's connection, or null if it has no connection. */
    public @Nullable Peer peer() {
        return connection == null ? null : connection.peer();
    }

    /** Sends a message; does nothing if the call has ended. {@code last} marks the final message. */
    public void send(byte[] message, boolean last) throws InterruptedException {
        if (connection != null) connection.send(this, message, last);
    }

    /** Signals that no more messages will be sent. */
    public void halfClose() {
        if (connection != null) connection.halfClose(this);
    }

    /** Waits until the next message has begun, and returns its length. Returns -1 where {@link #take} returns null. */
    public int nextLength() throws InterruptedException {
        synchronized (this) {
            if (awaitNews(deadline, true)) {
                if (!messages.isEmpty()) return messages.element().length;
                return status == null ? bodyLength : -1;
            }
        }
        cancel(Status.DEADLINE);
        return -1;
    }

    /** Lets the server send so many more bytes ahead of the reader, for the rest of the call. */
    public void widen(int bytes) {
        int allowed;
        synchronized (this) {
            owedBytes += bytes;
            allowed = allowance();
        }
        allow(allowed);
    }

    private void demand() {
        int allowed;
        synchronized (this) {
            demanded = messages.isEmpty();
            allowed = allowance();
        }
        allow(allowed);
    }

    private void allow(int bytes) {
        if (bytes > 0 && connection != null) connection.allow(this, bytes);
    }

    /**
     * Waits for the next message.
     *
     * @return null once the call has ended, including by deadline; {@link #status} gives the reason
     */
    public byte @Nullable [] take() throws InterruptedException {
        if (paced) {
            if (nextLength() < 0) return null;
            demand();
        }
        byte[] message;
        int allowed;
        synchronized (this) {
            if (!awaitNews(deadline, false)) {
                message = null;
                allowed = -1;
            } else {
                message = messages.poll();
                if (message == null) return null;
                waitingBytes -= message.length + PREFIX_BYTES;
                allowed = allowance();
            }
        }
        if (allowed < 0) {
            cancel(Status.DEADLINE);
        } else {
            allow(allowed);
        }
        return message;
    }

    /** Waits up to the given time for a message or the end of the call. Returns false on timeout. */
    public synchronized boolean await(long nanos) throws InterruptedException {
        return awaitNews(System.nanoTime() + nanos, paced);
    }

    private boolean awaitNews(long until, boolean orBeginning) throws InterruptedException {
        while (messages.isEmpty() && status == null && !(orBeginning && bodyLength >= 0)) {
            if (until == FOREVER) {
                wait();
                continue;
            }
            long left = until - System.nanoTime();
            if (left <= 0) return false;
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    /** The final status, or null while the call is in progress. */
    public synchronized @Nullable Status status() {
        return status;
    }

    public void cancel() {
        cancel(Status.CANCELED);
    }

    private void cancel(Status why) {
        if (end(why) && connection != null) connection.reset(this);
    }

    // ---- called by the connection

    /** Ends the call unless it has already ended. */
    synchronized boolean end(Status how) {
        if (status != null) return false;
        status = how;
        body = NO_BODY;
        notifyAll();
        return true;
    }

    /** Whether the response headers have arrived, so that the next header block is the trailers. */
    synchronized boolean answered() {
        return answered;
    }

    synchronized void answer() {
        answered = true;
    }

    /** The server's window has grown or shrunk by this many bytes. */
    synchronized void sendMore(long bytes) {
        sendBytes += bytes;
        notifyAll();
    }

    /** Waits for send window and reserves up to the requested number of bytes. Returns 0 if the call has ended. */
    int reserve(int wanted) throws InterruptedException {
        synchronized (this) {
            while (status == null && sendBytes <= 0) {
                long left = deadline == FOREVER ? Long.MAX_VALUE : deadline - System.nanoTime();
                if (left <= 0) break;
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            if (status != null) return 0;
            if (sendBytes > 0) {
                int bytes = (int) Math.min(wanted, sendBytes);
                sendBytes -= bytes;
                return bytes;
            }
        }
        cancel(Status.DEADLINE);
        return 0;
    }

    /**
     * Processes a frame's data.
     *
     * @param frameBytes the frame's flow-controlled size, including padding
     * @return the number of bytes to return to the server's window; 0 for none yet
     */
    synchronized int received(byte[] bytes, int offset, int length, int frameBytes) {
        owedBytes += frameBytes;
        int at = offset;
        int end = offset + length;
        while (at < end && status == null) {
            if (bodyLength < 0) {
                prefix[prefixBytes++] = bytes[at++];
                if (prefixBytes == PREFIX_BYTES) begin();
            } else {
                at += fill(bytes, at, end);
            }
            if (bodyLength >= 0 && bodyBytes == bodyLength) {
                messages.add(body);
                body = NO_BODY; // the call may live much longer than its reader keeps the message
                waitingBytes += bodyLength + PREFIX_BYTES;
                bodyLength = -1;
                prefixBytes = 0;
                demanded = false;
                notifyAll();
            }
        }
        return allowance();
    }

    private void begin() {
        long length = Integer.toUnsignedLong(ByteBuffer.wrap(prefix).getInt(1));
        if (prefix[0] != 0) {
            end(new Status(Code.INTERNAL, "grpc: received a compressed message, but compression was not requested"));
        } else if (length > messageBytesMax) {
            end(new Status(
                    Code.RESOURCE_EXHAUSTED,
                    "grpc: received message larger than max (" + length + " vs. " + messageBytesMax + ")"));
        } else {
            bodyLength = (int) length;
            bodyBytes = 0;
            body = new byte[Math.min(bodyLength, paced ? PACED_WINDOW_BYTES : BODY_BYTES_AT_ONCE)];
            notifyAll();
        }
    }

    private int fill(byte[] bytes, int at, int end) {
        int count = Math.min(end - at, bodyLength - bodyBytes);
        if (bodyBytes + count > body.length) {
            long grown = demanded ? bodyLength : Math.max(2L * body.length, bodyBytes + count);
            try {
                body = Arrays.copyOf(body, (int) Math.min(bodyLength, grown));
            } catch (OutOfMemoryError e) { // a retry would need just as much
                String why = "grpc: no memory for a received message of " + bodyLength + " bytes";
                end(new Status(Code.RESOURCE_EXHAUSTED, why));
                return end - at;
            }
        }
        System.arraycopy(bytes, at, body, bodyBytes, count);
        bodyBytes += count;
        return count;
    }

    /**
     * Returns window credit, in large increments, for bytes that are not part of a queued message. A paced call gives
     * none for an arriving message until it is demanded, and then for all of it.
     */
    private int allowance() {
        long free = owedBytes - waitingBytes;
        if (paced && bodyLength >= 0) {
            // A window must stay below 2 GiB.
            free += demanded ? Math.min(bodyLength - bodyBytes, Integer.MAX_VALUE / 2) : -bodyBytes;
        }
        if (status != null || free < (paced ? PACED_WINDOW_BYTES / 2 : WINDOW_STEP_BYTES)) return 0;
        owedBytes -= free;
        return (int) free;
    }
}
