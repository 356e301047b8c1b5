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

    /** Discards the accumulated content, when another field replaces this one. */
    public void clear() {
        first = null;
        all = null;
    }

    /** The accumulated content, or null if nothing was added. */
    public @Nullable Bytes content() {
        return all == null ? first : all.toBytes();
    }
}
