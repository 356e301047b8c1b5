package io.binnacle.archive.history;

import io.binnacle.archive.ArchiveReader;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Item;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one timeline, streamed in revision order. They come from the deltas, with times. Where there is no
 * delta they come from the history inside the next base, without times, and what that has compacted is a gap.
 *
 * @param scratch must exist, and needs room for a database if a base has to be read
 */
public record ChangeLog(ArchiveReader reader, Timeline timeline, BaseHistory.Opener bases, Path scratch) {
    /** Revision 1 is the empty store. */
    public static final long FIRST_REVISION = 2;

    /** Receives entries. */
    @FunctionalInterface
    public interface Visitor {
        void accept(ChangeLogEntry entry) throws IOException;
    }

    /** Receives the changes of keys. */
    @FunctionalInterface
    public interface EditVisitor {
        void accept(ChangeLogEntry.Edit edit) throws IOException;
    }

    /**
     * A part of a history. A change must meet all four bounds, which are inclusive; an undated one meets a time if it
     * may have been made then.
     *
     * @param first the first revision
     * @param last the last revision
     * @param since the first time
     * @param until the last time
     */
    public record Span(long first, long last, Instant since, Instant until) {}

    /**
     * What a reading covered, whatever the keys.
     *
     * @param first the first change, or null if there was none
     * @param last the last change, or null if there was none
     */
    public record Extent(
            @Nullable RevisionTime first, @Nullable RevisionTime last) {}

    /**
     * The part between two moments.
     *
     * @param since null for as far back as there are deltas, or without any for the inside of the newest base
     */
    public Span span(@Nullable Target since, Target until) {
        long first = since == null ? usualFirst() : since instanceof Target.Revision(long revision) ? revision : 0;
        long last = until instanceof Target.Revision(long revision) ? revision : timeline.last();
        Instant from = since instanceof Target.Time(Instant time) ? time : Instant.MIN;
        Instant to = until instanceof Target.Time(Instant time) ? time : Instant.MAX;
        if (since instanceof Target.Latest) first = timeline.last();
        long before = 0;
        boolean begun = false;
        for (Item item : timeline.items()) {
            // A time that comes from a name has lost its fraction.
            begun |= !item.time().plusSeconds(item.events() == 0 ? 1 : 0).isBefore(from);
            if (!begun) before = item.last();
            if (item.time().isAfter(to)) {
                last = Math.min(last, item.last());
                break;
            }
        }
        first = Math.max(Math.max(first, before + 1), FIRST_REVISION);
        return new Span(first, Math.min(last, timeline.last()), from, to);
    }

    private long usualFirst() {
        if (!timeline.deltas().isEmpty()) return timeline.deltas().getFirst().first();
        List<Item> all = timeline.bases();
        return all.stream()
                .mapToLong(Item::last)
                .filter(last -> last < all.getLast().last())
                .reduce(0, (unused, last) -> last + 1);
    }

    /** Visits a span's changes of some keys, and the places where changes or their times are missing. */
    public Extent read(Span span, Scope scope, Visitor visitor) throws IOException {
        return new TimelineScan(this, new EntryEmitter(span, scope, visitor)).run(span);
    }

    /** Visits the changes of some keys from one revision to another, and passes over what is missing. */
    public void edits(long first, long last, Scope scope, EditVisitor visitor) throws IOException {
        read(span(new Target.Revision(first), new Target.Revision(last)), scope, entry -> {
            if (entry instanceof ChangeLogEntry.Edit edit) visitor.accept(edit);
        });
    }
}
