package io.binnacle.mvcc.watch;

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

/**
 * Reads changes starting at the lowest revision that a round's watchers need, in whole revisions and up to the round's
 * limits, and builds their responses. Watchers of the same range share the matching; those that also have the same
 * flavor and next revision share everything. For a revision too large to buffer, only the positions of its events are
 * recorded.
 */
final class HistoryScan {

    /** Half of what gRPC clients accept by default. */
    private static final int RESPONSE_BYTES_MAX = 2 << 20;

    private final MvccView view;
    private final MvccView newest;
    private final WatchSource source;
    private final WatchLimits limits;
    private final RangeIndex<Matched> index = new RangeIndex<>();
    private int records;
    private long bytes;
    private long current;
    private int ofCurrent;
    private long reached;
    /** The round's last revision if it has too many records to buffer; otherwise 0. */
    private long longer;
    /** The number of its events that were reread to measure their size. */
    private int measured;

    private record Share(KeyRange range, int flavor, long next) {}

    /** The events read for one range. */
    private static final class Matched {
        private final List<WatchEvent> events = new ArrayList<>();
        /** The sub revisions of the newest revision's events. */
        private final Runs places = new Runs();

        private long newest;

        void add(WatchEvent event, boolean held) {
            if (event.revision != newest) places.clear();
            newest = event.revision;
            places.add(event.sub);
            if (held) events.add(event);
        }
    }

    /** A scan of a view that may be earlier than the newest. The caller holds both. */
    HistoryScan(MvccView view, MvccView newest, WatchSource source, WatchLimits limits) {
        this.view = view;
        this.newest = newest;
        this.source = source;
        this.limits = limits;
    }

    CatchUpRound.Result run(CatchUpRound round) {
        long lowest = Long.MAX_VALUE;
        long until = 0;
        for (CatchUpRound.Entry entry : round.entries()) {
            if (compacted(entry)) continue;
            lowest = Math.min(lowest, entry.next());
            until = Math.max(until, entry.until());
            if (index.get(entry.range()) == null) index.put(entry.range(), new Matched());
        }
        reached = Math.min(until, view.revision() + 1);
        if (lowest <= view.revision()) {
            view.backend().scan(Bucket.KEY, RevisionKey.put(lowest, 0), RevisionKey.put(reached, 0), this::record);
        }
        return new CatchUpRound.Result(newest.revision(), serve(round));
    }

    private boolean compacted(CatchUpRound.Entry entry) {
        return entry.next() < Math.max(view.compactRevision(), entry.compacted());
    }

    private boolean record(Bytes revisionKey, Bytes record) {
        long main = RevisionKey.main(revisionKey);
        if (main != current) {
            if (records >= limits.roundRecords() || bytes >= limits.roundBytes()) {
                reached = main;
                return false;
            }
            current = main;
            ofCurrent = 0;
        }
        records++;
        if (++ofCurrent > limits.roundRecords()) longer = main;
        bytes += record.length();
        WatchEvent event = WatchEvent.stored(revisionKey, record);
        index.visit(event.key, matched -> matched.add(event, main != longer));
        return true;
    }

    private List<CatchUpRound.Served> serve(CatchUpRound round) {
        List<CatchUpRound.Served> served = new ArrayList<>(round.entries().size());
        Map<Share, CatchUpRound.Found> shared = new HashMap<>();
        Bytes header = source.header(newest.revision()).encoded();
        try (PreviousPairs pairs = new PreviousPairs(view)) {
            for (CatchUpRound.Entry entry : round.entries()) served.add(serve(entry, shared, header, pairs));
        }
        return served;
    }

    private CatchUpRound.Served serve(
            CatchUpRound.Entry entry, Map<Share, CatchUpRound.Found> shared, Bytes header, PreviousPairs pairs) {
        if (compacted(entry)) return new CatchUpRound.Compacted(entry, newest.compactRevision());
        Share share = new Share(entry.range(), entry.flavor(), entry.next());
        try {
            return new CatchUpRound.Read(entry, shared.computeIfAbsent(share, of -> find(of, header, pairs)));
        } catch (RuntimeException unexpected) {
            if (StoreDamage.isFromStore(unexpected)) throw unexpected;
            // the other watchers must still be served
            return new CatchUpRound.Broken(entry, unexpected);
        }
    }

    /**
     * Collects as many whole revisions as fit: at least one, or else a long revision. Work done for other watchers also
     * counts towards the round's limit.
     */
    private CatchUpRound.Found find(Share share, Bytes header, PreviousPairs pairs) {
        Matched matched = index.get(share.range());
        if (matched == null) return new CatchUpRound.Found(List.of(), null, reached);
        List<WatchEvent> events = matched.events;
        Responses responses = new Responses(header);
        int to;
        for (int from = 0; from < events.size(); from = to) {
            long revision = events.get(from).revision;
            to = from + 1;
            while (to < events.size() && events.get(to).revision == revision) to++;
            if (revision < share.next()) continue;
            if (revision == longer) break;
            if (pairs.bytes() > limits.roundBytes() && !events.get(from).isMade(share.flavor())) {
                return new CatchUpRound.Found(responses.all(), null, revision);
            }
            if (responses.add(events.subList(from, to), share.flavor(), pairs)) continue;
            Runs places = new Runs();
            for (int at = from; at < to; at++) places.add(events.get(at).sub);
            return findLong(share, header, revision, places, responses.all());
        }
        boolean needsLonger = longer >= share.next() && matched.newest == longer;
        if (needsLonger) return findLong(share, header, longer, matched.places, responses.all());
        return new CatchUpRound.Found(responses.all(), null, reached);
    }

    private CatchUpRound.Found findLong(Share share, Bytes header, long revision, Runs places, List<Payload> before) {
        if (measured > records) return new CatchUpRound.Found(before, null, revision); // enough for one round
        measured += places.size();
        LongRevision found = LongRevision.find(view, revision, share.flavor(), header, places);
        return new CatchUpRound.Found(before, found, found == null ? revision + 1 : revision);
    }

    /**
     * Builds responses of limited size and with a limited number of revisions. Every matching revision counts, even if
     * its events are filtered out. Only a single revision makes a response larger.
     */
    private final class Responses {
        private final Bytes header;
        private final List<Payload> payloads = new ArrayList<>();
        private List<Bytes> fields = new ArrayList<>();
        private int revisions;
        private long first;
        private long fieldBytes;

        Responses(Bytes header) {
            this.header = header;
        }

        /**
         * Adds a revision's events. Returns false and adds nothing if their previous pairs would exceed the memory
         * limit.
         */
        boolean add(List<WatchEvent> events, int flavor, PreviousPairs pairs) {
            List<Bytes> own = new ArrayList<>(events.size());
            long ownBytes = 0;
            long pairBytesMax = pairs.bytes() + limits.roundBytes();
            for (WatchEvent event : events) {
                if (pairs.bytes() > pairBytesMax) return false;
                if (!event.passes(flavor)) continue;
                own.add(event.field(flavor, pairs));
                ownBytes += own.getLast().length();
            }
            if (revisions == limits.responseRevisions() || fieldBytes + ownBytes > RESPONSE_BYTES_MAX) end();
            fields.addAll(own);
            fieldBytes += ownBytes;
            if (revisions++ == 0) first = events.getFirst().revision;
            return true;
        }

        private void end() {
            if (!fields.isEmpty()) payloads.add(new Payload(first, header, fields));
            fields = new ArrayList<>();
            revisions = 0;
            fieldBytes = 0;
        }

        List<Payload> all() {
            end();
            return payloads;
        }
    }
}
