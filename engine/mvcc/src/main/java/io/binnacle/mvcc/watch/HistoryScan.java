package io.binnacle.mvcc.watch;

import static io.binnacle.mvcc.watch.WatchLimits.RESPONSE_BYTES_MAX;

import io.binnacle.api.kv.Event;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.backend.StoreDamage;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.index.KeyRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads changes from the lowest revision that a round's watchers need, and builds their responses as it goes. It stops
 * after the revision that fills one of their streams or reaches the round's limits, so all that it has read can be
 * sent. Watchers of the same range share the matching; those that also have the same flavor and next revision share
 * everything. For a revision too large to buffer, only the positions of its events are recorded.
 */
final class HistoryScan {

    private final MvccView view;
    private final MvccView newest;
    private final WatchLimits limits;
    private final Bytes header;
    private final PreviousPairs pairs;
    private final RangeIndex<Matched> index = new RangeIndex<>();
    private final Map<Share, Responses> shares = new HashMap<>();
    /** The ranges that the current revision has changed. */
    private final List<Matched> changed = new ArrayList<>();

    private int records;
    private long bytes;
    private long current;
    private int ofCurrent;
    /** Whether some watcher can take nothing after the current revision. */
    private boolean full;

    private long reached;
    /** The number of a long revision's events that were reread to measure their size. */
    private int measured;

    private record Share(KeyRange range, int flavor, long next) {
        Share(CatchUpRound.Entry entry) {
            this(entry.range(), entry.flavor(), entry.next());
        }
    }

    /** The watchers of one range, and the current revision's events in it. */
    private static final class Matched {
        final List<Responses> watchers = new ArrayList<>();
        /** Incomplete if the revision has more records than a round buffers. */
        final List<WatchEvent> events = new ArrayList<>();
        /** The sub revisions of all of them. */
        final Runs places = new Runs();
    }

    /** What the round has for all watchers of one stream. */
    private static final class Backlog {
        long bytes;
    }

    /** A scan of a view that may be earlier than the newest. The caller holds both. */
    HistoryScan(MvccView view, MvccView newest, WatchSource source, WatchLimits limits) {
        this.view = view;
        this.newest = newest;
        this.limits = limits;
        this.header = source.header(newest.revision()).encoded();
        this.pairs = new PreviousPairs(view);
    }

    CatchUpRound.Result run(CatchUpRound round) {
        long lowest = Long.MAX_VALUE;
        Map<WatchStream, Backlog> backlogs = new HashMap<>();
        for (CatchUpRound.Entry entry : round.entries()) {
            if (compacted(entry)) continue;
            lowest = Math.min(lowest, entry.next());
            Backlog backlog = backlogs.computeIfAbsent(entry.watcher().stream, unused -> new Backlog());
            shares.computeIfAbsent(new Share(entry), this::register).backlogs.add(backlog);
        }
        reached = view.revision() + 1;
        if (lowest < reached) {
            view.backend().scan(Bucket.KEY, RevisionKey.put(lowest, 0), RevisionKey.put(reached, 0), this::record);
            endRevision();
        }
        return new CatchUpRound.Result(
                newest.revision(), round.entries().stream().map(this::serve).toList());
    }

    private boolean compacted(CatchUpRound.Entry entry) {
        return entry.next() < Math.max(view.compactRevision(), entry.compacted());
    }

    private Responses register(Share share) {
        Matched matched = index.get(share.range());
        if (matched == null) {
            matched = new Matched();
            index.put(share.range(), matched);
        }
        matched.watchers.add(new Responses(share));
        return matched.watchers.getLast();
    }

    private boolean record(Bytes revisionKey, Bytes record) {
        long main = RevisionKey.main(revisionKey);
        if (main != current) {
            endRevision();
            if (full || records >= limits.roundRecords() || Math.max(bytes, pairs.bytes()) >= limits.roundBytes()) {
                reached = main;
                return false;
            }
            current = main;
            ofCurrent = 0;
        }
        records++;
        ofCurrent++;
        bytes += record.length();
        WatchEvent event = WatchEvent.stored(revisionKey, record);
        index.visit(event.key, matched -> {
            if (matched.places.size() == 0) changed.add(matched);
            matched.places.add(event.sub);
            if (ofCurrent <= limits.roundRecords()) matched.events.add(event);
        });
        return true;
    }

    private void endRevision() {
        for (Matched matched : changed) {
            for (Responses responses : matched.watchers) responses.offer(matched);
            matched.events.clear();
            matched.places.clear();
        }
        changed.clear();
    }

    private CatchUpRound.Served serve(CatchUpRound.Entry entry) {
        Responses responses = shares.get(new Share(entry));
        if (responses == null || compacted(entry)) return new CatchUpRound.Compacted(entry, newest.compactRevision());
        if (responses.failure != null) return new CatchUpRound.Broken(entry, responses.failure);
        return new CatchUpRound.Read(entry, responses.found());
    }

    /**
     * Builds responses of limited size and with a limited number of revisions. Every matching revision counts, even if
     * its events are filtered out. Only a single revision makes a response larger.
     */
    private final class Responses {
        /** One for each watcher that gets these responses. */
        final List<Backlog> backlogs = new ArrayList<>();

        @Nullable
        RuntimeException failure;

        private final Share share;
        private final List<Payload> payloads = new ArrayList<>();
        private List<Event> fields = new ArrayList<>();
        private int revisions;
        private long first;
        private long fieldBytes;
        /** The round's last revision if the payloads lack it; otherwise 0. */
        private long lacked;

        private @Nullable LongRevision longer;

        Responses(Share share) {
            this.share = share;
        }

        /** Takes the current revision. Work done for other watchers also counts towards the round's limits. */
        void offer(Matched matched) {
            if (current < share.next() || failure != null) return;
            try {
                if (matched.events.size() < matched.places.size()) {
                    takeLong(matched.places);
                } else if (pairs.bytes() > limits.roundBytes()
                        && !matched.events.getFirst().isMade(share.flavor())) {
                    leaveOut();
                } else if (!add(matched.events)) {
                    takeLong(matched.places);
                }
            } catch (RuntimeException unexpected) {
                if (StoreDamage.isFromStore(unexpected)) throw unexpected;
                failure = unexpected; // the other watchers must still be served
            }
        }

        private void leaveOut() {
            lacked = current;
            full = true;
        }

        private void takeLong(Runs places) {
            leaveOut();
            if (measured > records) return; // enough for one round
            measured += places.size();
            longer = LongRevision.find(view, current, share.flavor(), header, places);
            if (longer == null) lacked = 0; // all its events are filtered out
        }

        /** Returns false and adds nothing if the events' previous pairs would exceed the memory limit. */
        private boolean add(List<WatchEvent> events) {
            List<Event> own = new ArrayList<>(events.size());
            long ownBytes = 0;
            long pairBytesMax = pairs.bytes() + limits.roundBytes();
            for (WatchEvent event : events) {
                if (pairs.bytes() > pairBytesMax) return false;
                if (!event.passes(share.flavor())) continue;
                own.add(event.field(share.flavor(), pairs));
                ownBytes += own.getLast().fieldLength();
            }
            if (revisions == limits.responseRevisions() || fieldBytes + ownBytes > RESPONSE_BYTES_MAX) end();
            fields.addAll(own);
            fieldBytes += ownBytes;
            if (revisions++ == 0) first = current;
            for (Backlog backlog : backlogs) {
                backlog.bytes += ownBytes;
                full |= backlog.bytes >= limits.readBytes();
            }
            return true;
        }

        private void end() {
            if (!fields.isEmpty()) payloads.add(new Payload(first, header, fields));
            fields = new ArrayList<>();
            revisions = 0;
            fieldBytes = 0;
        }

        CatchUpRound.Found found() {
            end();
            return new CatchUpRound.Found(payloads, longer, lacked == 0 ? reached : lacked);
        }
    }
}
