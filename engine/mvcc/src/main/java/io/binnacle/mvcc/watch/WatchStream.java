package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.WatchRequest;
import io.binnacle.api.kv.WatchResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.SharedBudget;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.watch.Watcher.State;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One client's watch stream: its watchers by id, and its flow control state. Confined to its shard's loop.
 *
 * <p>If there is no {@link FlowControl#room} for a watcher's events, the watcher records their revision and resumes
 * from it when the client reads again.
 */
public final class WatchStream {

    private static final long REFUSED = -1;
    private static final long ALL_WATCHERS = -1;
    private static final Bytes ZERO_KEY = Bytes.of(new byte[1]);
    private static final Bytes NO_END = Bytes.of(new byte[1]);
    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";
    private static final String EMPTY_RANGE = "mvcc: watcher range is empty";
    private static final String DUPLICATE_ID = "mvcc: duplicate watch ID provided on the WatchStream";
    /** Clients cannot accept a longer message: most treat the lengths within one as 31-bit numbers. */
    private static final String TOO_LONG = "mvcc: events of one revision are too long for a response without fragments";

    private static final String TOO_MANY = "mvcc: too many watchers for this member's memory";
    /** The heap that a watcher takes beside its keys. */
    private static final int WATCHER_BYTES = 384;

    final WatchShard shard;
    final FlowControl flow;

    private final WatchSink sink;
    private final WatchGate gate;
    private final WatchLimits limits;
    private final SharedBudget watcherBytes;
    private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
    private final Set<Watcher> lagging = new LinkedHashSet<>();
    /** Watchers that might not be eligible for a progress notification; all others are. */
    private final Set<Watcher> doubtful = new LinkedHashSet<>();

    private long takenBytes;
    private long nextId;
    private boolean resumes;
    private boolean reportAsked;
    private boolean reportAskedAgain;
    private boolean closed;

    WatchStream(WatchShard shard, WatchSink sink, WatchGate gate, WatchLimits limits, SharedBudget watcherBytes) {
        this.shard = shard;
        this.sink = sink;
        this.gate = gate;
        this.limits = limits;
        this.watcherBytes = watcherBytes;
        this.flow = new FlowControl(sink, limits);
    }

    /** Handles one client request. Requests are handled in order. */
    public void request(WatchRequest request) {
        shard.change(() -> {
            if (closed) return;
            switch (request) {
                case WatchRequest.Create create -> create(create);
                case WatchRequest.Cancel cancel -> cancel(cancel.watchId());
                case WatchRequest.Progress unused -> askReport();
                case WatchRequest.None unused -> {} // ignored, as in etcd
            }
        });
    }

    /**
     * Whether the next request can be accepted. Replies are never dropped, so we stop reading from a client that is not
     * reading.
     */
    public boolean takesRequests() {
        return flow.takesAnswers();
    }

    /** Called when the client can accept more data. */
    public void writable() {
        shard.change(this::goOn);
    }

    private void goOn() {
        if (closed) return;
        if (flow.awaitsMemory()) shard.late.awaitingMemory.remove(this);
        flow.resumed();
        LongAnswer answer = flow.longAnswer();
        if (answer != null && !flow.goOn(answer)) {
            if (flow.takesFragment()) goOnLater();
            return;
        }
        if (answer != null && !endsWith(answer)) return;
        for (int left = limits.turnSteps(); !closed && !lagging.isEmpty() && flow.room(); left--) {
            if (left == 0) {
                goOnLater();
                return;
            }
            Watcher watcher = lagging.iterator().next();
            lagging.remove(watcher);
            shard.settle(watcher);
        }
    }

    private void goOnLater() {
        if (resumes) return;
        resumes = true;
        shard.later(() -> {
            resumes = false;
            writable();
        });
    }

    /**
     * Returns the watcher of a long response to normal delivery. Returns false if that response can no longer be
     * completed.
     */
    private boolean endsWith(LongAnswer answer) {
        Watcher watcher = answer.watcher;
        if (watcher.is(State.ENDED)) return true;
        if (!answer.isWhole()) {
            end();
            return false;
        }
        watcher.next = answer.revision() + 1;
        shard.settle(watcher);
        return true;
    }

    /** Called once per interval to send progress notifications to the watchers that requested them. */
    public void tick() {
        shard.change(() -> {
            // copied: a send may close the stream
            List<Watcher> all = closed ? List.of() : List.copyOf(watchers.values());
            for (Watcher watcher : all) {
                if (closed || watcher.is(State.COMPACTED) || !isAllowed(watcher)) continue;
                if (watcher.progressNotify && !watcher.sent && shard.reports(watcher) && flow.room())
                    report(watcher.id);
                watcher.sent = false;
            }
        });
    }

    /** Cancels all watchers; nothing more is sent. */
    public void close() {
        if (!closed) shard.change(this::leave);
    }

    private void leave() {
        closed = true;
        for (Watcher watcher : watchers.values()) shard.remove(watcher);
        forget();
        shard.closed(this);
    }

    private void forget() {
        give(takenBytes);
        watchers.clear();
        lagging.clear();
        doubtful.clear();
    }

    /** Aborts the stream, through no fault of the client, so that the client resumes elsewhere. */
    private void end() {
        if (closed) return;
        leave();
        sink.breakOff();
    }

    /** Aborts the stream after an unexpected error that affects only this stream. */
    void fail(RuntimeException unexpected) {
        shard.tell(unexpected);
        end();
    }

    /** Aborts the stream when the shard discards its state. */
    void breakOff() {
        closed = true;
        for (Watcher watcher : watchers.values()) watcher.drop();
        forget();
        sink.breakOff();
    }

    /** Validates in etcd's order: revision, permissions, range, id. Then checks that there is room. */
    private void create(WatchRequest.Create request) {
        Bytes key = request.key().isEmpty() ? ZERO_KEY : request.key();
        Bytes end = request.rangeEnd();
        Object rights = shard.source().rights(); // read before the permission check
        String reason;
        try {
            reason = refusal(request, key, end);
        } catch (RuntimeException unexpected) {
            fail(unexpected);
            return;
        }
        KeyRange range = KeyRange.of(key.compact(), end.compact());
        if (reason == null && !tryTake(heapBytes(range))) reason = TOO_MANY;
        if (reason != null) {
            answer(new WatchResponse(shard.newestHeader(), REFUSED, true, true, 0, reason, false));
            return;
        }
        long id = request.watchId() == 0 ? freeId() : request.watchId();
        Watcher watcher = shard.add(this, id, range, request, rights);
        watchers.put(id, watcher);
        doubtful.add(watcher);
        answer(new WatchResponse(shard.header(watcher.seen), id, true, false, 0, "", false));
        shard.begin(watcher);
    }

    private @Nullable String refusal(WatchRequest.Create request, Bytes key, Bytes end) {
        if (request.startRevision() < 0) return COMPACTED;
        String denied = gate.refusal(key, end);
        if (denied != null) return denied;
        boolean open = end.length() == 1 && end.at(0) == 0;
        if (!end.isEmpty() && !open && end.compareTo(key) <= 0) return EMPTY_RANGE;
        return request.watchId() != 0 && watchers.containsKey(request.watchId()) ? DUPLICATE_ID : null;
    }

    private static long heapBytes(KeyRange range) {
        Bytes to = range.to();
        return (long) WATCHER_BYTES + range.from().length() + (to == null ? 0 : to.length());
    }

    private boolean tryTake(long bytes) {
        if (!watcherBytes.tryTake(bytes)) return false;
        takenBytes += bytes;
        return true;
    }

    private void give(long bytes) {
        takenBytes -= bytes;
        watcherBytes.give(bytes);
    }

    private long freeId() {
        while (watchers.containsKey(nextId)) nextId++;
        return nextId++;
    }

    private void cancel(long id) {
        Watcher watcher = watchers.get(id);
        if (watcher != null) cancel(watcher, "");
    }

    private void cancel(Watcher watcher, String reason) {
        shard.remove(watcher);
        if (watchers.remove(watcher.id) != null) give(heapBytes(watcher.group.range));
        lagging.remove(watcher);
        doubtful.remove(watcher);
        answer(new WatchResponse(shard.newestHeader(), watcher.id, false, true, 0, reason, false));
    }

    /**
     * Whether the watcher may still receive events for its keys. Rechecked once after each permission change; a watcher
     * that has lost access is cancelled.
     */
    @SuppressWarnings("ReferenceEquality") // each change makes a new object
    private boolean isAllowed(Watcher watcher) {
        Object rights = shard.source().rights();
        if (watcher.rights == rights) return true;
        Bytes to = watcher.group.range.to();
        String reason = gate.withdrawal(watcher.group.range.from(), to == null ? NO_END : to);
        watcher.rights = rights;
        if (reason != null) cancel(watcher, reason);
        return reason == null;
    }

    private void askReport() {
        if (watchers.isEmpty()) return;
        reportAskedAgain = reportAsked;
        if (reportAsked) return;
        reportAsked = true;
        shard.report(this);
    }

    /**
     * Called once all revisions that existed at the time of a progress request have been processed. Sends one
     * notification for the whole stream, or none.
     */
    void report() {
        reportAsked = false;
        if (!closed && isWatching() && flow.room() && allReport()) report(ALL_WATCHERS);
        if (reportAskedAgain) {
            reportAskedAgain = false;
            askReport();
        }
    }

    private boolean isWatching() {
        for (Watcher watcher : watchers.values()) {
            if (!watcher.is(State.COMPACTED)) return true;
        }
        return false;
    }

    /**
     * Whether all watchers are eligible for a progress notification, ignoring those cancelled by a compaction, which
     * receive nothing further.
     */
    private boolean allReport() {
        for (Iterator<Watcher> each = doubtful.iterator(); each.hasNext(); each.remove()) {
            Watcher watcher = each.next();
            if (!watcher.is(State.COMPACTED) && !shard.reports(watcher)) return false;
        }
        return true;
    }

    /** Marks the watcher's eligibility for progress notifications for rechecking. */
    void doubts(Watcher watcher) {
        doubtful.add(watcher);
    }

    private void report(long id) {
        long began = shard.nanoTime();
        send(new WatchResponse(shard.header(shard.dealt()), id, false, false, 0, "", false));
        shard.counts().reports.observeNanos(shard.nanoTime() - began);
    }

    private void answer(WatchResponse response) {
        long began = shard.nanoTime();
        send(response);
        shard.counts().answers.observeNanos(shard.nanoTime() - began);
    }

    private void send(WatchResponse response) {
        try {
            flow.send(response.encoded());
        } catch (RuntimeException unexpected) {
            fail(unexpected);
        }
    }

    /** Sends events; to be called only after {@link #flow} has found room for them. */
    void send(Watcher watcher, Payload payload) {
        watcher.sent = true;
        long began = shard.nanoTime();
        try {
            if (!isAllowed(watcher)) return;
            if (watcher.fragment) {
                for (Bytes piece : payload.pieces(watcher.id, limits.fragmentBytes())) flow.send(piece);
            } else {
                flow.send(payload.message(watcher.id));
            }
        } catch (RuntimeException unexpected) {
            fail(unexpected);
        }
        shard.counts().sent(payload.count(), shard.nanoTime() - began);
    }

    /**
     * Sends events too numerous to encode at once. All the stream's watchers wait until the client has consumed them.
     */
    void send(Watcher watcher, LongRevision events) {
        watcher.sent = true;
        try {
            if (!isAllowed(watcher)) return;
            LongAnswer answer = new LongAnswer(watcher, events, shard.source(), shard.earlier);
            if (!watcher.fragment && answer.lengthBytes() > limits.responseBytes()) {
                cancel(watcher, TOO_LONG);
                return;
            }
            watcher.become(State.LAGGING);
            flow.send(answer);
        } catch (RuntimeException unexpected) {
            fail(unexpected);
            return;
        }
        shard.counts().sent(events.places().size(), 0);
        if (watcher.fragment) goOnLater();
    }

    /** Marks a watcher as lagging: there was no capacity for its events from {@link Watcher#next} onwards. */
    void lags(Watcher watcher) {
        watcher.become(State.LAGGING);
        lagging.add(watcher);
        if (flow.awaitsMemory() && !sink.holdsMuch()) shard.late.awaitingMemory.add(this);
    }

    /** Cancels a watcher that needs a compacted revision. Its id stays reserved. */
    void compacted(Watcher watcher, long compactRevision) {
        shard.remove(watcher);
        watcher.become(State.COMPACTED);
        answer(new WatchResponse(shard.header(0), watcher.id, false, true, compactRevision, "", false));
    }

    /** The watcher that is furthest behind the given revision; null if all are synced. */
    @Nullable
    Straggler straggler(long revision) {
        Watcher last = null;
        for (Watcher watcher : doubtful) {
            if (watcher.state().isBehind() && (last == null || watcher.next < last.next)) last = watcher;
        }
        if (last == null) return null;
        return new Straggler(sink.client(), last.group.range, revision - last.next + 1, last.is(State.LAGGING));
    }

    Collection<Watcher> watchers() {
        return watchers.values();
    }
}
