package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.WatchRequest;

/** One watcher. Owned by its shard's loop; the catch-up agent may read its final fields. */
final class Watcher {

    /** The states of a watcher. */
    enum State {
        /** Served from the shard's queue. */
        SYNCED,
        /** Waiting for its client to accept more data. */
        LAGGING,
        /** Waiting for a catch-up round. */
        UNSYNCED,
        /** Being served by a catch-up round. */
        SCANNED,
        /** Cancelled by a compaction; only its id remains reserved. */
        COMPACTED,
        /** Removed. */
        ENDED;

        boolean isBehind() {
            return this == LAGGING || this == UNSYNCED || this == SCANNED;
        }
    }

    final WatchStream stream;
    final WatchGroup group;
    final long id;
    final int flavor;
    final boolean fragment;
    final boolean progressNotify;
    /** The start revision the client requested; 0 for new events only. */
    final long start;

    /** The store's compact revision when it was created, if it began in the past. */
    long compacted = -1;

    private State state = State.SYNCED;
    /**
     * The first revision the watcher may still receive; everything below was sent or does not apply. While the watcher
     * is synced, everything up to the shard's revision has been processed too, and this field advances only when
     * something is sent.
     */
    long next;
    /** The highest revision in any of the watcher's responses. Progress notifications never report a lower one. */
    long seen;
    /** Whether it was sent events since the last progress tick. */
    boolean sent;
    /** The value of {@link WatchSource#rights} at the last successful permission check. */
    Object rights;
    /** The watcher's index among its group's synced watchers. */
    int place;

    /** Creates a synced watcher and adds it to its group. */
    Watcher(
            WatchStream stream,
            WatchGroup group,
            long id,
            WatchRequest.Create request,
            long next,
            long seen,
            Object rights) {
        this.stream = stream;
        this.group = group;
        this.id = id;
        this.flavor = Flavor.of(request);
        this.fragment = request.fragment();
        this.progressNotify = request.progressNotify();
        this.start = request.startRevision();
        this.next = next;
        this.seen = seen;
        this.rights = rights;
        group.add(this);
    }

    State state() {
        return state;
    }

    boolean is(State wanted) {
        return state == wanted;
    }

    /**
     * Changes the state. The group serves the watcher only while it is synced, and the stream must recheck it once it
     * has fallen out of sync.
     */
    void become(State next) {
        if (state == next) return;
        if (state == State.SYNCED) {
            group.rest(this);
            stream.doubts(this);
        } else if (next == State.SYNCED) {
            group.serve(this);
        }
        if (state.isBehind() != next.isBehind()) stream.shard.behind(next.isBehind() ? 1 : -1);
        state = next;
    }

    /** Ends the watcher without updating its group, whose state can no longer be trusted. */
    void drop() {
        state = State.ENDED;
    }
}
