package io.binnacle.mvcc;

import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The body of a large response with one or more ranges. Values are read from the held view as the client consumes the
 * response, so only one chunk and one value are in memory at a time. Clients may be slow, so the sender should move the
 * body to newer views ({@link #moveTo}): an old view pins the space of everything deleted since.
 */
public final class RangeBody implements ResponseBody {

    private static final int FIELD_HEAD_BYTES = 16;
    private static final long PRELOAD_BYTES_MAX = 256 << 20;

    /** One range of the response and the bytes that precede it. */
    record Part(Bytes head, RangeRead read) {
        long lengthBytes() {
            return head.length() + read.bodyBytes();
        }
    }

    private final ViewReads state;
    private final List<Part> parts;
    private final Bytes tail;
    private final ProtoWriter scratch = new ProtoWriter(FIELD_HEAD_BYTES);
    private final long lengthBytes;
    private final int sortedBytes;
    private long left;
    private Bytes head = Bytes.EMPTY;
    private Bytes record = Bytes.EMPTY;
    private int loadedBytes;
    private int part = -1;
    private boolean partEnded = true;
    private @Nullable Pairs pairs;
    private boolean closed;
    private Runnable onClose = () -> {};

    /** Takes ownership of one reference to the view the parts were read from. {@code tail} follows them. */
    RangeBody(ViewReads state, List<Part> parts, Bytes tail, long lengthBytes) {
        this.tail = tail;
        this.state = state;
        this.parts = parts;
        this.lengthBytes = lengthBytes;
        this.sortedBytes =
                parts.stream().mapToInt(part -> part.read().sortedBytes()).sum();
        this.left = lengthBytes;
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    @Override
    public int loadedBytes() {
        return closed ? 0 : sortedBytes + loadedBytes;
    }

    /**
     * Brings the values of up to 256 MiB into memory, so that sending them does not wait for the disk. Call before
     * {@link #next}, on a thread that may wait.
     */
    public void preload(BooleanSupplier wanted) {
        long bytes = 0;
        for (Part each : parts) {
            Pairs ahead = each.read().pairs();
            while (ahead != null && bytes < PRELOAD_BYTES_MAX && wanted.getAsBoolean() && ahead.next()) {
                bytes += each.read().record(ahead).length();
            }
        }
    }

    /** Loads the first value now, so that damage to it is met before the response has begun. Closes the body if so. */
    void loadFirst() {
        try {
            advance(); // to the first range, whose head is empty
            advance();
        } catch (RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /** Whether the body has been fully read or abandoned. */
    public boolean closed() {
        return closed;
    }

    /** Sets the one task that {@link #close} runs. */
    public void onClose(Runnable task) {
        onClose = task;
    }

    /**
     * Switches to a newer view, which the caller must hold, and releases the old one.
     *
     * @return false if the body keeps the old view, because the revision being read is compacted in the newer one
     */
    public boolean moveTo(MvccView newer) {
        if (closed) return true;
        for (Part each : parts) {
            if (!each.read().readableIn(newer)) return false;
        }
        MvccView before = state.view();
        if (!newer.equals(before)) {
            Check.that(newer.acquire(), "the view is already released");
            state.moveTo(newer);
            if (pairs != null && !partEnded) pairs.moved();
            before.release();
        }
        return true;
    }

    @Override
    public Bytes next(int maxBytes) {
        if (closed && left > 0) throw new IllegalStateException("the client took too long to read the response");
        int size = (int) Math.min(maxBytes, left);
        if (size == 0) return Bytes.EMPTY;
        byte[] piece = new byte[size];
        int filled = 0;
        while (filled < size) {
            if (head.isEmpty() && record.isEmpty()) advance();
            int fromHead = Math.min(head.length(), size - filled);
            head.slice(0, fromHead).copyTo(piece, filled);
            head = head.slice(fromHead, head.length());
            filled += fromHead;
            int fromRecord = Math.min(record.length(), size - filled);
            record.slice(0, fromRecord).copyTo(piece, filled);
            record = record.slice(fromRecord, record.length());
            filled += fromRecord;
        }
        left -= size;
        if (left == 0) close();
        return Bytes.of(piece);
    }

    /** Advances to the next field: a pair, the fields after the last pair, the next range's prefix, or the tail. */
    private void advance() {
        if (partEnded) {
            Check.that(++part <= parts.size(), "response is shorter than its declared length");
            if (part == parts.size()) {
                head = tail;
                return;
            }
            head = parts.get(part).head();
            pairs = parts.get(part).read().pairs();
            partEnded = false;
            return;
        }
        RangeRead read = parts.get(part).read();
        scratch.reset();
        if (pairs != null && pairs.next()) {
            record = read.record(pairs);
            loadedBytes = record.length();
            new ResponseWriter(scratch).beginPair(read.kind(), record.length());
        } else {
            read.writeTotals(scratch);
            partEnded = true;
        }
        head = scratch.toBytes();
    }

    @Override
    public void close() {
        if (closed) return;
        closed = true;
        record = Bytes.EMPTY;
        state.view().release();
        onClose.run();
    }
}
