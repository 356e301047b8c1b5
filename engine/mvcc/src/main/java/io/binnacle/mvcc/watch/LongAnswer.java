package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.WatchResponse;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.MvccView;
import java.util.ArrayList;
import java.util.List;

/**
 * What a watcher is sent of a {@link LongRevision}: one response, or fragments where its client takes those. It is read
 * from the store while the client takes it, each piece from the newest view, so a slow client holds neither memory nor
 * pages. For the shard's loop.
 */
public final class LongAnswer {

    /** About what is read in one step. */
    private static final int STEP_BYTES = 64 << 10;

    final Watcher watcher;
    private final LongRevision events;
    private final WatchSource source;
    private final long lengthBytes;
    private long given;
    private Bytes made;
    private int run;
    private int sub;
    private boolean overtaken;

    LongAnswer(Watcher watcher, LongRevision events, WatchSource source) {
        this.watcher = watcher;
        this.events = events;
        this.source = source;
        this.sub = events.places().from(0);
        this.made = Payload.head(events.header(), watcher.id, false);
        this.lengthBytes = made.length() + events.eventBytes();
    }

    long revision() {
        return events.revision();
    }

    /** The length of the whole response. */
    public long lengthBytes() {
        return lengthBytes;
    }

    /** Whether the client was given everything. */
    public boolean isWhole() {
        return watcher.fragment ? run == events.places().count() : given == lengthBytes;
    }

    /** Whether there is nothing more to give, be it that a compaction has overtaken it. */
    boolean isOver() {
        return overtaken || isWhole();
    }

    /**
     * The next piece of the response.
     *
     * @throws IllegalStateException if a compaction has overtaken it; the client then asks again from this revision on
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

    /** The next fragment, shorter than a limit as far as single events are; empty if a compaction has overtaken it. */
    Bytes fragment(int limitBytes) {
        Bytes head = Payload.head(events.header(), watcher.id, true);
        List<Bytes> fields = read(Math.min(STEP_BYTES, limitBytes - head.length()));
        if (fields.isEmpty()) return Bytes.EMPTY;
        return joined(isWhole() ? Payload.head(events.header(), watcher.id, false) : head, fields);
    }

    private static Bytes joined(Bytes head, List<Bytes> fields) {
        int bytes = head.length();
        for (Bytes field : fields) bytes += field.length();
        ProtoWriter out = new ProtoWriter(bytes);
        out.raw(head);
        for (Bytes field : fields) out.raw(field);
        return out.take();
    }

    /**
     * The next events as fields of a {@link WatchResponse}, at least one, otherwise fewer bytes than the limit; none if
     * they are not there any more.
     */
    private List<Bytes> read(int bytesMax) {
        List<Bytes> fields = new ArrayList<>();
        MvccView view = source.hold();
        try (PreviousPairs pairs = new PreviousPairs(view)) {
            int[] bytes = {0};
            overtaken = !events.isWithin(view);
            boolean[] full = {overtaken};
            while (!full[0] && run < events.places().count()) {
                LongRevision.scan(view, events.revision(), sub, events.places().to(run), event -> {
                    Bytes field = event.field(events.flavor(), pairs);
                    full[0] = !fields.isEmpty() && bytes[0] + field.length() >= bytesMax;
                    if (full[0]) return false;
                    fields.add(field);
                    bytes[0] += field.length();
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
}
