package io.binnacle.mvcc.watch;

import io.binnacle.mvcc.index.KeyRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * All watchers of a shard that watch the same range: they are matched once. Those that are up to date stand in a row to
 * be served; the others are only counted, so that they cost nothing while they wait. Its range never changes; the rest
 * is the loop's.
 */
final class WatchGroup {

    final KeyRange range;
    /** The shard's revision when it was made: watchers that are up to date need nothing up to there. */
    final long since;

    private @Nullable Watcher[] served = new Watcher[1];
    private int count;
    private int members;

    WatchGroup(KeyRange range, long since) {
        this.range = range;
        this.since = since;
    }

    /** How many are up to date. */
    int count() {
        return count;
    }

    /** One of those who are up to date; null if there is none at that place: they may leave while others are served. */
    @Nullable
    Watcher served(int place) {
        return place < count ? served[place] : null;
    }

    /** Takes in a new watcher, which is up to date. */
    void add(Watcher watcher) {
        members++;
        serve(watcher);
    }

    /** Lets go of one that is no longer served; whether it was the last one. */
    boolean remove() {
        return --members == 0;
    }

    /** Serves one that has caught up. */
    void serve(Watcher watcher) {
        if (count == served.length) served = Arrays.copyOf(served, 2 * count);
        watcher.place = count;
        served[count++] = watcher;
    }

    /** Serves one no more; the last one takes its place. */
    void rest(Watcher watcher) {
        Watcher last = served[--count];
        served[count] = null;
        if (last == watcher || last == null) return;
        served[watcher.place] = last;
        last.place = watcher.place;
    }
}
