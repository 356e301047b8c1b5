package io.binnacle.member.replication.transport.http;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.Message;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jctools.queues.varhandle.SpscVarHandleArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to a stream that a peer has dialled. The queue is bounded by message count and entry data size. Messages are
 * encoded only when the connection is writable, so queued messages share their entries with the log. {@link #offer} and
 * {@link #wake} are called by the consensus agent; everything else is confined to the connection's event loop.
 */
final class StreamWriter {

    private static final Logger LOG = LoggerFactory.getLogger(StreamWriter.class);
    private static final int PIECE_BYTES = 64 * 1024;
    private static final int NEARLY_EMPTY_BYTES = 2 << 20; // keeps the connection busy from one turn to the next
    private static final int SCRATCH_BYTES_MAX = 1 << 20; // larger buffers are not reused

    private final PeerLink link;
    private final StreamKind kind;
    private final HttpExchange exchange;
    private final Loop loop;
    private final StreamEncoder encoder;
    private final Queue<Message> queue = new SpscVarHandleArrayQueue<>(PeerLimits.STREAM_MESSAGES_MAX);
    private final AtomicLong waitingBytes = new AtomicLong(); // entry data in the queue
    private final AtomicBoolean woken = new AtomicBoolean();
    private final Runnable turn = this::turn;
    private ProtoWriter scratch = new ProtoWriter(1024);
    private long takenNanos; // when the connection last accepted data
    private boolean closed;

    StreamWriter(PeerLink link, StreamKind kind, HttpExchange exchange) {
        this.link = link;
        this.kind = kind;
        this.exchange = exchange;
        this.loop = exchange.loop();
        this.encoder = kind.encoder();
    }

    // Called by the consensus agent.

    /**
     * Queues a message. Returns false if the count or size limit is reached, though a single message of any size is
     * allowed. The size limit never refuses a message without entries.
     */
    boolean offer(Message message) {
        long bytes = message.entries().dataBytes();
        long waiting = waitingBytes.get();
        if (bytes > 0 && waiting > 0 && waiting + bytes > PeerLimits.STREAM_BYTES_MAX) return false;
        if (bytes > 0) waitingBytes.addAndGet(bytes); // count it before it can be dequeued
        if (queue.offer(message)) return true;
        waitingBytes.addAndGet(-bytes);
        return false;
    }

    /** Whether a message that is queued now would leave soon. */
    boolean isNearlyEmpty() {
        return waitingBytes.get() < NEARLY_EMPTY_BYTES && queue.size() < PeerLimits.STREAM_MESSAGES_MAX / 2;
    }

    /** Triggers sending of any queued messages. */
    void wake() {
        if (!queue.isEmpty() && woken.compareAndSet(false, true)) loop.execute(turn);
    }

    // Called on the event loop.

    /** Sends the response headers and starts writing. */
    void start(Metadata headers) {
        exchange.start(200, headers);
        exchange.read(
                new HttpBody() { // keep reading to detect a disconnect
                    @Override
                    public void chunk(Bytes bytes) {}

                    @Override
                    public void end() {}
                });
        exchange.onClosed(this::lost);
        exchange.onWritable(this::resumed);
        takenNanos = loop.nanoTime();
        beatLater();
    }

    private void turn() {
        woken.set(false); // clear before polling, so later offers trigger a new wake-up
        while (!closed && exchange.writable() && encode()) {
            exchange.write(scratch.toBytes());
            if (scratch.array().length > SCRATCH_BYTES_MAX) scratch = new ProtoWriter(1024);
        }
    }

    /** Encodes up to one chunk of queued messages. Returns whether there were any. */
    private boolean encode() {
        scratch.reset();
        takenNanos = loop.nanoTime();
        long bytes = 0;
        while (scratch.length() < PIECE_BYTES) {
            Message message = queue.poll();
            if (message == null) break;
            if (!message.entries().isEmpty()) {
                waitingBytes.addAndGet(-message.entries().dataBytes());
            }
            bytes += encoder.encode(message, scratch);
        }
        if (bytes == 0) return false;
        link.sent(bytes);
        return true;
    }

    private void resumed() {
        takenNanos = loop.nanoTime();
        turn();
    }

    private void beatLater() {
        var unused = loop.schedule(this::beat, link.limits().heartbeatNanos());
    }

    private void beat() {
        if (closed) return;
        if (exchange.writable()) {
            takenNanos = loop.nanoTime();
            scratch.reset();
            encoder.heartbeat(scratch);
            exchange.write(scratch.toBytes());
        } else if (loop.nanoTime() - takenNanos > link.limits().silenceNanos()) {
            link.status().deactivate(kind.label(), "heartbeat", "write tcp: i/o timeout");
            lost();
            exchange.abort();
            return;
        }
        beatLater();
    }

    /** Handles a closed or stalled connection. Data already written may not have arrived. */
    private void lost() {
        if (closed) return;
        closed = true;
        exchange.end(); // in case the peer only half-closed
        link.detached(kind, this);
        link.withIds(LOG.atWarn().addKeyValue("stream-writer-type", kind.label()))
                .log("lost TCP streaming connection with remote peer");
        link.unreachable();
    }

    /** Closes the stream from this side. Thread-safe. */
    void close(boolean replaced) {
        loop.execute(() -> {
            if (closed) return;
            closed = true;
            exchange.end();
            if (replaced) {
                link.withIds(LOG.atWarn().addKeyValue("stream-writer-type", kind.label()))
                        .log("closed TCP streaming connection with remote peer");
            } else {
                LOG.atWarn()
                        .addKeyValue("stream-writer-type", kind.label())
                        .addKeyValue("remote-peer-id", Member.hex(link.id()))
                        .log("closed TCP streaming connection with remote peer");
                LOG.atInfo()
                        .addKeyValue("stream-writer-type", kind.label())
                        .addKeyValue("remote-peer-id", Member.hex(link.id()))
                        .log("stopped TCP streaming connection with remote peer");
            }
        });
    }
}
