package io.binnacle.mvcc.watch;

import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.index.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A bounded read of history on behalf of some of a shard's watchers.
 *
 * @param entries the watchers to serve
 * @param then called with the result, on the agent's thread
 */
record CatchUpRound(List<Entry> entries, Consumer<Result> then) {

    /**
     * A watcher's requirements at the time the round was created.
     *
     * @param watcher owned by its shard's loop, so only its final fields are read
     * @param compacted the store's compact revision when the watcher was created
     */
    record Entry(Watcher watcher, KeyRange range, int flavor, long next, long compacted) {}

    /** Whether an earlier view has events or previous pairs that a watcher is owed, and the newest has lost. */
    boolean needs(MvccView earlier, MvccView newest) {
        if (earlier.compactRevision() >= newest.compactRevision()) return false; // it may be ahead of what is published
        return entries.stream()
                .anyMatch(entry -> entry.next() > entry.compacted()
                        && entry.next() >= earlier.compactRevision()
                        && entry.next() <= Math.min(earlier.revision(), newest.compactRevision()));
    }

    /**
     * The result of a round.
     *
     * @param revision the store's revision at the time
     * @param served the outcome for each entry
     */
    record Result(long revision, List<Served> served) {}

    /** The outcome for one entry. */
    sealed interface Served {
        Entry entry();
    }

    /** The watcher needs a revision that has been compacted. */
    record Compacted(Entry entry, long compactRevision) implements Served {}

    /** The watcher's events were found. */
    record Read(Entry entry, Found found) implements Served {}

    /** Building the watcher's events failed unexpectedly. */
    record Broken(Entry entry, RuntimeException why) implements Served {}

    /**
     * The events found; may be shared by watchers of the same shard.
     *
     * @param payloads in ascending revision order
     * @param longer the revision following the payloads, if it is too large for a payload
     * @param reached the payloads cover everything below this revision
     */
    record Found(List<Payload> payloads, @Nullable LongRevision longer, long reached) {}

    /** The result when the whole round failed. */
    Result broken(RuntimeException why) {
        List<Served> served = new ArrayList<>(entries.size());
        for (Entry entry : entries) served.add(new Broken(entry, why));
        return new Result(0, served);
    }
}
