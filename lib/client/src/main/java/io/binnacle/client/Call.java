package io.binnacle.client;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One call. One thread takes the replies; any thread may send, one at a time. */
public final class Call {
    /** How many bytes a server may send that nobody has taken yet, unless one message alone is longer. */
    static final int WINDOW_BYTES = 4 << 20;
    /** No deadline. */
    public static final long FOREVER = Long.MAX_VALUE;

    private static final int PREFIX_BYTES = 5;
    private static final int BODY_BYTES_AT_ONCE = 1 << 20; // a length is only believed as far as bytes follow

    private final @Nullable Connection connection;
    private final int id;
    private final long deadline;
    private final int messageBytesMax;
    // What follows is guarded by this.
    private final ArrayDeque<byte[]> messages = new ArrayDeque<>();
    private final byte[] prefix = new byte[PREFIX_BYTES];
    private int prefixBytes;
    private byte[] body = new byte[0];
    private int bodyBytes;
    private int bodyLength = -1;
    /** Bytes of messages that wait here whole. */
    private long waitingBytes;
    /** Bytes that came and that the server has not been allowed anew; never less than those that wait. */
    private long owedBytes;

    private long sendBytes;
    private boolean answered;
    private @Nullable Status status;

    Call(Connection connection, int id, long sendBytes, long deadline, int messageBytesMax) {
        this.connection = connection;
        this.id = id;
        this.sendBytes = sendBytes;
        this.deadline = deadline;
        this.messageBytesMax = messageBytesMax;
    }

    /** A call that did not get as far as a server. */
    Call(Status status) {
        this.connection = null;
        this.id = 0;
        this.deadline = FOREVER;
        this.messageBytesMax = 0;
        this.status = status;
    }

    int id() {
        return id;
    }

    long deadline() {
        return deadline;
    }

    /** The way that the call takes; null where it takes none. */
    public @Nullable Peer peer() {
        return connection == null ? null : connection.peer();
    }

    /** Sends a message; where the call is over nothing happens. {@code last} says that no other follows. */
    public void send(byte[] message, boolean last) throws InterruptedException {
        if (connection != null) connection.send(this, message, last);
    }

    /** Says that nothing more will be sent. */
    public void halfClose() {
        if (connection != null) connection.halfClose(this);
    }

    /**
     * Waits for the next message.
     *
     * @return null at the end, which {@link #status} explains; the deadline is an end too
     */
    public byte @Nullable [] take() throws InterruptedException {
        byte[] message;
        int allowed;
        synchronized (this) {
            if (!awaitNews(deadline)) {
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
        } else if (allowed > 0 && connection != null) {
            connection.allow(this, allowed);
        }
        return message;
    }

    /** Waits until there is a message or the end, but not past a time; says which. */
    public synchronized boolean await(long nanos) throws InterruptedException {
        return awaitNews(System.nanoTime() + nanos);
    }

    private boolean awaitNews(long until) throws InterruptedException {
        while (messages.isEmpty() && status == null) {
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

    /** How it ended; null while it goes on. */
    public synchronized @Nullable Status status() {
        return status;
    }

    /** Ends it from this side. */
    public void cancel() {
        cancel(Status.CANCELED);
    }

    private void cancel(Status why) {
        if (end(why) && connection != null) connection.reset(this);
    }

    // ---- what the connection tells

    /** Ends the call, once. */
    synchronized boolean end(Status how) {
        if (status != null) return false;
        status = how;
        notifyAll();
        return true;
    }

    /** Whether the fields of an answer have come, and those at the end are next. */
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

    /** Waits until some bytes may be sent, and takes as many as it wants of them; 0 where the call has ended. */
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
     * Takes what a frame brought.
     *
     * @param frameBytes what it counts for the flow, padding with it
     * @return how many bytes the server is allowed anew; 0 for none yet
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
                waitingBytes += bodyLength + PREFIX_BYTES;
                bodyLength = -1;
                prefixBytes = 0;
                notifyAll();
            }
        }
        return allowance();
    }

    private void begin() {
        long length = ((prefix[1] & 0xffL) << 24)
                | ((prefix[2] & 0xff) << 16)
                | ((prefix[3] & 0xff) << 8)
                | (prefix[4] & 0xff);
        if (prefix[0] != 0) {
            end(new Status(Code.INTERNAL, "grpc: a compressed message, which was not asked for"));
        } else if (length > messageBytesMax) {
            end(new Status(
                    Code.RESOURCE_EXHAUSTED,
                    "grpc: received message larger than max (" + length + " vs. " + messageBytesMax + ")"));
        } else {
            bodyLength = (int) length;
            bodyBytes = 0;
            body = new byte[Math.min(bodyLength, BODY_BYTES_AT_ONCE)];
        }
    }

    private int fill(byte[] bytes, int at, int end) {
        int count = Math.min(end - at, bodyLength - bodyBytes);
        if (bodyBytes + count > body.length) {
            try {
                body = Arrays.copyOf(body, (int) Math.min(bodyLength, Math.max(2L * body.length, bodyBytes + count)));
            } catch (OutOfMemoryError e) { // another attempt would need as much
                end(new Status(
                        Code.RESOURCE_EXHAUSTED, "grpc: no memory for a received message of " + bodyLength + " bytes"));
                return end - at;
            }
        }
        System.arraycopy(bytes, at, body, bodyBytes, count);
        bodyBytes += count;
        return count;
    }

    /** What belongs to no message that waits is allowed anew, in large pieces. */
    private int allowance() {
        long free = owedBytes - waitingBytes;
        if (status != null || free < WINDOW_BYTES / 4) return 0;
        owedBytes -= free;
        return (int) free;
    }
}
