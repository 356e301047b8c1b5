package io.binnacle.mvcc.watch;

import io.binnacle.mvcc.index.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A bounded reading of history for some watchers of a shard.
 *
 * @param entries whom it serves
 * @param then told the result, on the agent's thread
 */
record CatchUpRound(List<Entry> entries, Consumer<Result> then) {

    /**
     * What a watcher needs, as of when the round was made.
     *
     * @param watcher only handed back: its shard's loop owns it
     */
    record Entry(Watcher watcher, KeyRange range, int flavor, long next) {}

    /**
     * What was read.
     *
     * @param revision the revision of the view that was read
     * @param served what came of each entry
     */
    record Result(long revision, List<Served> served) {}

    /** What came of an entry. */
    sealed interface Served {
        /** The entry. */
        Entry entry();
    }

    /** It needs what is compacted. */
    record Compacted(Entry entry, long compactRevision) implements Served {}

    /** Its events were found. */
    record Read(Entry entry, Found found) implements Served {}

    /** Its events could not be made, for a reason that nobody expected. */
    record Broken(Entry entry, RuntimeException why) implements Served {}

    /**
     * Events; may be shared by watchers of the same shard.
     *
     * @param payloads ascending
     * @param longer the revision after them, if that is too long for a payload
     * @param reached everything below this revision is in the payloads
     */
    record Found(List<Payload> payloads, @Nullable LongRevision longer, long reached) {}

    /** The result if nothing came of it. */
    Result broken(RuntimeException why) {
        List<Served> served = new ArrayList<>(entries.size());
        for (Entry entry : entries) served.add(new Broken(entry, why));
        return new Result(0, served);
    }
}
