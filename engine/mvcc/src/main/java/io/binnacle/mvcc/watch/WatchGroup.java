package io.binnacle.mvcc.watch;

import io.binnacle.mvcc.index.KeyRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * All watchers of a shard that watch the same range, so that events are matched once for all of them. Synced watchers
 * are kept in an array for delivery; the rest are only counted and cost nothing while they wait. The range is
 * immutable; all other state is confined to the loop.
 */
final class WatchGroup {

    final KeyRange range;
    /** The shard's revision when the group was created. Synced watchers need no events up to this revision. */
    final long since;

    private @Nullable Watcher[] served = new Watcher[1];
    private int count;
    private int members;

    WatchGroup(KeyRange range, long since) {
        this.range = range;
        this.since = since;
    }

    /** The number of synced watchers. */
    int count() {
        return count;
    }

    /** The synced watcher at an index, or null if there is none, since watchers may leave during delivery. */
    @Nullable
    Watcher served(int place) {
        return place < count ? served[place] : null;
    }

    /** Adds a new, synced watcher. */
    void add(Watcher watcher) {
        members++;
        serve(watcher);
    }

    /** Removes a watcher that is no longer being served. Returns whether it was the last member. */
    boolean remove() {
        return --members == 0;
    }

    /** Resumes delivery to a watcher that has caught up. */
    void serve(Watcher watcher) {
        if (count == served.length) served = Arrays.copyOf(served, 2 * count);
        watcher.place = count;
        served[count++] = watcher;
    }

    /** Stops delivery to a watcher; the last watcher moves into its slot. */
    void rest(Watcher watcher) {
        Watcher last = served[--count];
        served[count] = null;
        if (last == watcher || last == null) return;
        served[watcher.place] = last;
        last.place = watcher.place;
    }
}
