package io.binnacle.mvcc;

import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of a long answer of one or several ranges: values are read while the client drains, from the view that it
 * holds. Memory at any time: one piece and one value. A client may take its time, so whoever sends the body tells it of
 * newer views ({@link #moveTo}): an old one keeps the space of all that was deleted since.
 */
public final class RangeBody implements ResponseBody {

    /** RangeResponse.kvs. */
    private static final int RANGE_PAIR_FIELD = 2;

    private static final int FIELD_HEAD_BYTES = 16;

    /** One range of the answer, and the bytes that come before it. */
    record Part(Bytes head, RangeRead read) {
        long lengthBytes() {
            return head.length() + read.bodyBytes();
        }
    }

    private final ViewReads state;
    private final List<Part> parts;
    private final ProtoWriter scratch = new ProtoWriter(FIELD_HEAD_BYTES);
    private final long lengthBytes;
    private long left;
    private Bytes head = Bytes.EMPTY;
    private Bytes record = Bytes.EMPTY;
    private int part = -1;
    private boolean partEnded = true;
    private @Nullable Pairs pairs;
    private boolean closed;

    /** Takes over one hold of the view that the parts were found on. */
    RangeBody(ViewReads state, List<Part> parts, long lengthBytes) {
        this.state = state;
        this.parts = parts;
        this.lengthBytes = lengthBytes;
        this.left = lengthBytes;
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    /** The revision of the view that it holds: whoever holds views for long is told by it. */
    public long viewRevision() {
        return state.revision();
    }

    /** Whether all was read, or the rest given up. */
    public boolean closed() {
        return closed;
    }

    /**
     * Goes on from a newer view, which the caller holds, and lets the old one go.
     *
     * @return false if it still holds what others could use: the old view, since what it reads is compacted in the
     *     newer one, or the memory of an answer that was sorted
     */
    public boolean moveTo(MvccView newer) {
        if (closed) return true;
        boolean readable = true;
        boolean sorted = false;
        for (Part each : parts) {
            readable &= each.read().readableIn(newer);
            sorted |= each.read().sorted();
        }
        MvccView before = state.view();
        if (!readable) return false;
        if (newer != before) {
            Check.that(newer.acquire(), "a view that the caller does not hold");
            state.moveTo(newer);
            if (pairs != null && !partEnded) pairs.moved();
            before.release();
        }
        return !sorted;
    }

    @Override
    public Bytes next(int maxBytes) {
        if (closed && left > 0) throw new IllegalStateException("the client has taken too long over this answer");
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

    /** Turns to the next field: a pair, what follows the last one, or what comes before the next range. */
    private void advance() {
        if (partEnded) {
            Check.that(++part < parts.size(), "an answer is shorter than announced");
            head = parts.get(part).head();
            pairs = parts.get(part).read().pairs();
            partEnded = false;
            return;
        }
        RangeRead read = parts.get(part).read();
        scratch.reset();
        if (pairs != null && pairs.next()) {
            record = read.record(pairs);
            scratch.message(RANGE_PAIR_FIELD, record.length());
        } else {
            new ResponseWriter(scratch).rangeTotals(read.more(), read.count());
            partEnded = true;
        }
        head = scratch.toBytes();
    }

    @Override
    public void close() {
        if (closed) return;
        closed = true;
        for (Part each : parts) each.read().close();
        state.view().release();
    }
}
