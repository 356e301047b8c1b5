package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.Event;
import io.binnacle.api.kv.WatchResponse;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.MvccView;
import java.util.ArrayList;
import java.util.List;

/**
 * A watcher's response for a {@link LongRevision}: a single message, or fragments if the client accepts them. It is
 * read from the store as the client consumes it, each chunk from the latest view that has the events, so a slow client
 * pins no memory, and no pages for long. Confined to the shard's loop.
 */
public final class LongAnswer {

    /** Approximate number of bytes read per step. */
    private static final int STEP_BYTES = 64 << 10;

    final Watcher watcher;
    private final LongRevision events;
    private final WatchSource source;
    private final EarlierViews earlier;
    private final long lengthBytes;
    private long given;
    private Bytes made;
    private int run;
    private int sub;
    private boolean overtaken;

    LongAnswer(Watcher watcher, LongRevision events, WatchSource source, EarlierViews earlier) {
        this.earlier = earlier;
        this.watcher = watcher;
        this.events = events;
        this.source = source;
        this.sub = events.places().from(0);
        this.made = Payload.head(events.header(), watcher.id, false);
        this.lengthBytes = made.length() + events.eventBytes();
    }

    /** The same response from its start, to be read independently of this one. */
    public LongAnswer duplicate() {
        return new LongAnswer(watcher, events, source, earlier);
    }

    long revision() {
        return events.revision();
    }

    public long lengthBytes() {
        return lengthBytes;
    }

    /** The size of the buffer that the next chunk starts in. */
    public int loadedBytes() {
        return made.array().length;
    }

    /** Whether the whole response has been delivered. */
    public boolean isWhole() {
        return watcher.fragment ? run == events.places().count() : given == lengthBytes;
    }

    /** Whether there is nothing left to send, because the response is complete or a compaction overtook it. */
    boolean isOver() {
        return overtaken || isWhole();
    }

    /**
     * The next chunk of the response.
     *
     * @throws IllegalStateException if a compaction has overtaken the response; the client then retries from this
     *     revision
     */
    public Bytes next(int bytesMax) {
        byte[] piece = new byte[(int) Math.min(bytesMax, lengthBytes - given)];
        int filled = 0;
        while (filled < piece.length) {
            if (made.isEmpty()) made = joined(Bytes.EMPTY, read(piece.length - filled));
            if (made.isEmpty()) throw new IllegalStateException("mvcc: compacted while the events were being sent");
            int part = Math.min(made.length(), piece.length - filled);
            made.slice(0, part).copyTo(piece, filled);
            made = made.slice(part, made.length());
            filled += part;
        }
        given += filled;
        return Bytes.of(piece);
    }

    /**
     * The next fragment, smaller than the limit unless a single event is too large. Empty if a compaction has overtaken
     * the response.
     */
    Bytes fragment(int limitBytes) {
        Bytes head = Payload.head(events.header(), watcher.id, true);
        List<Event> fields = read(Math.min(STEP_BYTES, limitBytes - head.length()));
        if (fields.isEmpty()) return Bytes.EMPTY;
        return joined(isWhole() ? Payload.head(events.header(), watcher.id, false) : head, fields);
    }

    private static Bytes joined(Bytes head, List<Event> fields) {
        int bytes = head.length();
        for (Event field : fields) bytes += field.fieldLength();
        ProtoWriter out = new ProtoWriter(bytes);
        out.raw(head);
        for (Event field : fields) field.encodeField(out);
        return out.take();
    }

    /**
     * Reads the next events as fields of a {@link WatchResponse}: always at least one, and more while the total stays
     * below the limit. Returns an empty list if the events no longer exist.
     */
    private List<Event> read(int bytesMax) {
        List<Event> fields = new ArrayList<>();
        MvccView view = hold();
        try (PreviousPairs pairs = new PreviousPairs(view)) {
            int[] bytes = {0};
            overtaken = !events.isWithin(view);
            boolean[] full = {overtaken};
            while (!full[0] && run < events.places().count()) {
                LongRevision.scan(view, events.revision(), sub, events.places().to(run), event -> {
                    Event field = event.field(events.flavor(), pairs);
                    full[0] = !fields.isEmpty() && bytes[0] + field.fieldLength() >= bytesMax;
                    if (full[0]) return false;
                    fields.add(field);
                    bytes[0] += field.fieldLength();
                    sub = event.sub + 1;
                    return true;
                });
                if (!full[0] && ++run < events.places().count()) {
                    sub = events.places().from(run);
                }
            }
        } finally {
            view.release();
        }
        return fields;
    }

    private MvccView hold() {
        MvccView newest = source.hold();
        MvccView before = events.isWithin(newest) ? null : earlier.hold(events::isWithin);
        if (before == null) return newest;
        newest.release();
        return before;
    }
}
