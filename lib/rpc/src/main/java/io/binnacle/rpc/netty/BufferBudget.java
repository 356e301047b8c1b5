package io.binnacle.rpc.netty;

import io.binnacle.base.Allowance;
import io.binnacle.base.HeapShares;
import io.netty.channel.Channel;
import io.netty.util.internal.PlatformDependent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the data that all event loops together buffer for their clients. Thread-safe.
 *
 * <ul>
 *   <li>Data handed to sockets uses direct memory. Once that share is used up, slow clients get only small chunks.
 *   <li>Unfinished header blocks get another share of direct memory.
 *   <li>Queued output and incomplete or unread input share a part of the heap. The largest single message does not
 *       count, so that any legal one fits. Beyond that, connections are closed: stalled ones first, and the
 *       largest of them. Senders that can wait ask {@link Account#hasRoomFor} first, so that it does not come to that.
 *   <li>Clients cannot get the connections of other members closed, which carry votes, heartbeats and appends. Those
 *       are closed only if they stall, or if together they hold more than half of the share.
 * </ul>
 */
public final class BufferBudget {

    /** Bytes handed to a socket at a time: enough to keep it busy until the next chunk. */
    private static final int PIECE_BYTES = 64 * 1024;
    /** The chunk size when memory is tight. */
    private static final int PIECE_BYTES_TIGHT = 4 * 1024;

    private static final int SHARE = 4; // divisor for direct memory

    private static final int MARGIN = 4; // divisor for the excess allowed while connections are closing
    private static final int CHECKED_BYTES = 2 * 1024; // connections holding less never look at the shared sum
    private static final int LARGE_BYTES = 16 * 1024; // connections holding less are never closed
    /** A message of up to this size may use room that larger ones must leave. */
    private static final int SMALL_MESSAGE_BYTES = 32 * 1024;
    /** A message leaves room for this many of its size, and so for smaller ones, and for other loops at that moment. */
    private static final int MESSAGES_LEFT = 8;
    /** After this wait it leaves no such room. */
    private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** After this wait a large message takes some of the room for small ones, which could come for ever. */
    private static final long STARVED_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** A large connection has stalled once its client has taken nothing for this long, by its {@link LoopClock}. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Sending this much takes a loop about a millisecond. */
    private static final int BACKLOG_BYTES = 1 << 20;

    private static final long RECOUNT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A connection that was closed for lack of room: its client's address, and what was buffered for it. */
    public record Eviction(String remoteAddress, long bytes) {}

    private final long socketBytesMax;
    private final LongSupplier nanoTime;
    private final AtomicLong socketBytes = new AtomicLong();
    private final AtomicLong headerBlockBytes = new AtomicLong();
    /** Includes the connections that are being closed. */
    private final LongAdder heldBytes = new LongAdder();

    /** Estimates of responses to writes. They may be far too high, so they close nobody and delay no read. */
    private final LongAdder expectedBytes = new LongAdder();

    private final Allowance heap;
    private final List<Consumer<Eviction>> listeners = new CopyOnWriteArrayList<>();

    // Guarded by this.
    private final Set<Account> large = new LinkedHashSet<>();
    private long closingBytes;
    private long stalledBytes;
    private long stalledCountedNanos;
    /** The account that had the largest message when that was last looked for. */
    private @Nullable Account spared;

    BufferBudget(long socketBytesMax, long heldBytesMax, LongSupplier nanoTime) {
        this.socketBytesMax = socketBytesMax;
        this.nanoTime = nanoTime;
        this.stalledCountedNanos = nanoTime.getAsLong();
        this.heap = new Allowance(heldBytesMax, heldBytes::sum);
    }

    /** An unused budget of the size that suits this JVM. */
    public static BufferBudget ofProcess() {
        return new BufferBudget(
                Math.min(PlatformDependent.maxDirectMemory() / SHARE, HeapShares.PROCESS.socketBytes()),
                HeapShares.PROCESS.bufferBytes() / (MARGIN + 1) * MARGIN,
                System::nanoTime);
    }

    /** The limit on the heap, and how much of it is used. */
    public Allowance heap() {
        return heap;
    }

    /** Adds a listener for each connection that is closed for lack of room. It runs on that connection's loop. */
    public void onEviction(Consumer<Eviction> listener) {
        listeners.add(listener);
    }

    void evicted(Channel channel, long bytes) {
        Eviction eviction = new Eviction(Peer.text(channel.remoteAddress()), bytes);
        for (Consumer<Eviction> listener : listeners) listener.accept(eviction);
    }

    /** The number of bytes that may currently be handed to a socket. */
    int pieceBytes() {
        return socketBytes.get() < socketBytesMax ? PIECE_BYTES : PIECE_BYTES_TIGHT;
    }

    /** Accounts for additional bytes pending in sockets because their clients have not read them yet. */
    void inSockets(long more) {
        socketBytes.addAndGet(more);
    }

    /** Accounts for additional bytes in unfinished HTTP/2 header blocks. Returns false if they are too many. */
    boolean inHeaderBlocks(long more) {
        // A buffer may be twice as long as its block.
        return headerBlockBytes.addAndGet(more) <= socketBytesMax / 2 || more < 0;
    }

    private synchronized long stalledBytes() {
        long now = nanoTime.getAsLong();
        if (now - stalledCountedNanos >= RECOUNT_NANOS) {
            stalledCountedNanos = now;
            stalledBytes = 0;
            for (Account each : large) stalledBytes += each.isStalled() ? each.bytes : 0;
        }
        return stalledBytes;
    }

    /** The heap that one connection holds. Only its own loop changes that, but any loop may choose to close it. */
    final class Account {
        private final int requestBytesMax;
        private final boolean peer;
        private final LongSupplier loopNanos;
        private final Runnable evict;
        private volatile long bytes;
        /** The largest single increase since it became large. A response that is built whole arrives in one. */
        private volatile long stepBytes;
        /** Once set, {@link #bytes} stays as it is until {@link #release}. */
        private volatile boolean closing;

        /** When it became large, or its client last took something. */
        private volatile long progressNanos;

        private volatile boolean waits;
        private long ownExpectedBytes;
        private long responseBytes;

        private long bytesWhenChosen; // guarded by the budget

        /** {@code evict} runs at most once, on any loop. It must have the connection closed and released later. */
        Account(int requestBytesMax, boolean peer, LongSupplier loopNanos, Runnable evict) {
            this.peer = peer;
            this.requestBytesMax = requestBytesMax;
            this.loopNanos = loopNanos;
            this.evict = evict;
        }

        long bytes() {
            return bytes;
        }

        /** Whether the connection is being closed, so that nothing more may be buffered for it. */
        boolean closing() {
            return closing;
        }

        /**
         * Whether a message can be queued without closing a client that is reading. The larger the message, and the
         * more this connection holds already, the more room it must leave. So no client's backlog, and no crowd of
         * large messages, holds up a client that asks for little. A message of any size gets its turn once little else
         * is held.
         */
        boolean hasRoomFor(long messageBytes, long waitedNanos) {
            return fits(messageBytes, waitedNanos, heldBytes.sum(), bytes);
        }

        /** As {@link #hasRoomFor}, if all responses that are {@linkplain #expects expected} had come. */
        boolean hasRoomToExpect(long messageBytes, long waitedNanos) {
            return fits(messageBytes, waitedNanos, heldBytes.sum() + expectedBytes.sum(), bytes + ownExpectedBytes);
        }

        private boolean fits(long messageBytes, long waitedNanos, long held, long own) {
            boolean overdue = waitedNanos > OVERDUE_NANOS;
            int eighths = messageBytes <= SMALL_MESSAGE_BYTES ? 7 : waitedNanos > STARVED_NANOS ? 6 : 5;
            long limit = heap.max() / 8 * eighths; // the last eighth is for those who cannot wait
            long heldMax = Math.max(heap.max() / 8, limit - own - (overdue ? 0 : MESSAGES_LEFT * messageBytes));
            if (held <= heldMax) return true;
            // Stalled clients would never make room, so they are closed. One that has paused a stream may read another.
            boolean stalled = bytes >= LARGE_BYTES && isStalled();
            return (overdue || !stalled) && held - stalledBytes() + (stalled ? bytes : 0) <= heldMax;
        }

        /** Whether all clients that have not stalled hold more than so many quarters of the share. */
        boolean allExceed(int quarters) {
            long limit = heap.max() / 4 * quarters;
            return heldBytes.sum() > limit && heldBytes.sum() - stalledBytes() > limit;
        }

        /** Sets whether the client waits for the server to take a request, and so has not stalled. */
        void waits(boolean now) {
            if (waits && !now) progressed();
            waits = now;
        }

        /** See {@link io.binnacle.rpc.Loop#expects}. */
        void expects(long more) {
            ownExpectedBytes += more;
            expectedBytes.add(more);
        }

        /** Tells that so many more of the counted bytes are responses to unary calls. */
        void responses(long more) {
            responseBytes += more;
        }

        boolean hasBacklog() {
            return responseBytes > BACKLOG_BYTES;
        }

        boolean holdsMuch() {
            return bytes > BACKLOG_BYTES;
        }

        void add(long more) {
            if (closing) return;
            long before = bytes;
            long after = before + more;
            bytes = after;
            heldBytes.add(more);
            boolean wasLarge = before >= LARGE_BYTES;
            boolean isLarge = after >= LARGE_BYTES;
            if (isLarge && (!wasLarge || more > stepBytes)) stepBytes = more;
            if (isLarge && (!wasLarge || more < 0)) progressNanos = loopNanos.getAsLong();
            if (isLarge != wasLarge) setLarge(this, isLarge);
            if (more > 0 && after >= CHECKED_BYTES && heldBytes.sum() > heap.max()) makeRoom(this);
        }

        /** Call when the client takes or sends a part of a large message. */
        void progressed() {
            if (bytes >= LARGE_BYTES) progressNanos = loopNanos.getAsLong();
        }

        /** Call when the connection's handlers have let go of their buffers. */
        void release() {
            synchronized (BufferBudget.this) {
                closing = true;
                closingBytes -= bytesWhenChosen;
                if (isStalled()) stalledBytes = Math.max(0, stalledBytes - bytes);
                bytesWhenChosen = 0;
                heldBytes.add(-bytes);
                bytes = 0;
                setLarge(this, false);
            }
        }

        private boolean isStalled() {
            return !waits && loopNanos.getAsLong() - progressNanos >= STALL_NANOS;
        }

        /** As much of what it holds as one request and its response can explain. */
        private long messageBytes() {
            return Math.min(bytes, stepBytes + requestBytesMax);
        }
    }

    private synchronized void setLarge(Account account, boolean now) {
        if (now) {
            large.add(account);
        } else {
            large.remove(account);
            if (account.equals(spared)) spared = null;
        }
    }

    private synchronized void makeRoom(Account growing) {
        // Closing frees memory only after the turn of a loop, which may yet serve any number of requests. Once the
        // margin for that is used up, the only remedy is not to buffer what is being added.
        if (closingBytes > 0 && large.contains(growing)) {
            long othersBytes = heldBytes.sum() - growing.messageBytes() - largestMessage(true);
            boolean sheltered = growing.peer && peersKeepToTheirHalf();
            if (!sheltered && othersBytes > heap.max() + heap.max() / MARGIN) choose(growing);
        }
        if (spared != null && !spared.closing && fitsBeside(spared.messageBytes())) return;
        while (!fitsBeside(largestMessage(false))) {
            Account victim = victim();
            if (victim == null) return;
            choose(victim);
        }
    }

    private boolean fitsBeside(long messageBytes) {
        return heldBytes.sum() - closingBytes - messageBytes <= heap.max();
    }

    private long largestMessage(boolean alsoOfClosing) {
        long most = 0;
        for (Account each : large) {
            long bytes = each.messageBytes();
            if (bytes <= most || (each.closing && !alsoOfClosing)) continue;
            most = bytes;
            spared = each;
        }
        return most;
    }

    /** As in the whole, the largest single message does not count. */
    private boolean peersKeepToTheirHalf() {
        long all = 0;
        long most = 0;
        for (Account each : large) {
            if (!each.peer) continue;
            all += each.bytes;
            most = Math.max(most, each.messageBytes());
        }
        return all - most <= heap.max() / 2;
    }

    private @Nullable Account victim() {
        boolean sheltered = peersKeepToTheirHalf();
        Account victim = null;
        long highest = 0;
        for (Account each : large) {
            if (sheltered && each.peer && !each.isStalled()) continue;
            long rank = each.bytes + (each.isStalled() ? Long.MAX_VALUE / 2 : 0);
            if (each.closing || rank <= highest) continue;
            highest = rank;
            victim = each;
        }
        return victim;
    }

    private void choose(Account account) {
        if (account.closing) return;
        account.closing = true;
        account.bytesWhenChosen = account.bytes;
        closingBytes += account.bytesWhenChosen;
        account.evict.run();
    }
}
