package io.binnacle.api.wire;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates a sub-message field that may occur any number of times. The parts are concatenated, which merges them on
 * decoding. Takes time linear in their total length, however many there are. Not thread-safe.
 */
public final class MergedField {

    private @Nullable Bytes first;
    private @Nullable ProtoWriter all;

    /** Appends the next occurrence. */
    public void add(Bytes part) {
        Bytes before = first;
        if (before == null) {
            first = part;
            return;
        }
        ProtoWriter joined = all;
        if (joined == null) {
            joined = new ProtoWriter(before.length() + part.length());
            joined.raw(before);
            all = joined;
        }
        joined.raw(part);
    }

    /** Discards the occurrences so far. */
    public void clear() {
        first = null;
        all = null;
    }

    /**
     * Reads a message whose fields 1 to {@code fieldMax} are one oneof of messages. Each of them discards what another
     * has added. Returns the number of the last, or 0 if there is none.
     */
    public int readOneof(Bytes message, int fieldMax) {
        int chosen = 0;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            int field = ProtoReader.field(tag);
            if ((tag & 7) != Wire.BYTES || field > fieldMax) {
                reader.skip(tag);
                continue;
            }
            if (field != chosen) clear();
            add(reader.bytes());
            chosen = field;
        }
        return chosen;
    }

    /** The accumulated content, or null if nothing was added. */
    public @Nullable Bytes content() {
        return all == null ? first : all.toBytes();
    }
}
