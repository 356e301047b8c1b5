package io.binnacle.api.wire;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The content of a sub-message's field that may come any number of times: the parts merge, and reading one after the
 * other does that. Takes as long as the parts are long, however many there are. For one thread.
 */
public final class MergedField {

    private @Nullable Bytes first;
    private @Nullable ProtoWriter all;

    /** Adds what came next. */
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

    /** Forgets what came, for another field takes its place. */
    public void clear() {
        first = null;
        all = null;
    }

    /** Everything so far; null if nothing came. */
    public @Nullable Bytes content() {
        return all == null ? first : all.toBytes();
    }
}
