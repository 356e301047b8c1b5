package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.WatchRequest;
import io.binnacle.api.kv.WatchResponse;
import io.binnacle.base.Bytes;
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
 * One client's watch stream: its watchers by id, and what its client still takes. Everything happens on the loop of its
 * shard.
 *
 * <p>A watcher whose events find no {@link Outlet#room} remembers their revision, waits, and goes on from there when
 * the client reads again.
 */
public final class WatchStream {

    private static final long REFUSED = -1;
    private static final long ALL_WATCHERS = -1;
    private static final Bytes ZERO_KEY = Bytes.of(new byte[1]);
    private static final Bytes NO_END = Bytes.of(new byte[1]);
    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";
    private static final String EMPTY_RANGE = "mvcc: watcher range is empty";
    private static final String DUPLICATE_ID = "mvcc: duplicate watch ID provided on the WatchStream";
    /** No client can take a longer message: lengths within one are numbers of 31 bits to most. */
    private static final String TOO_LONG = "mvcc: events of one revision are too long for a response without fragments";

    private final WatchShard shard;
    private final WatchSink sink;
    private final WatchGate gate;
    private final WatchLimits limits;
    private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
    private final Set<Watcher> lagging = new LinkedHashSet<>();
    /** Those that perhaps may not be told of progress; all others may. */
    private final Set<Watcher> doubtful = new LinkedHashSet<>();

    private final Outlet outlet;
    private long nextId;
    private boolean resumes;
    private boolean reportAsked;
    private boolean reportAskedAgain;
    private boolean closed;

    WatchStream(WatchShard shard, WatchSink sink, WatchGate gate, WatchLimits limits) {
        this.shard = shard;
        this.sink = sink;
        this.gate = gate;
        this.limits = limits;
        this.outlet = new Outlet(sink, limits);
    }

    /** Carries out one request of the client; in order. */
    public void request(WatchRequest request) {
        shard.change(() -> {
            if (closed) return;
            switch (request) {
                case WatchRequest.Create create -> create(create);
                case WatchRequest.Cancel cancel -> cancel(cancel.watchId());
                case WatchRequest.Progress _ -> askReport();
                case WatchRequest.None _ -> {} // etcd passes over it
            }
        });
    }

    /**
     * Whether the next request may be taken: answers to requests are not dropped, so a client that does not read is not
     * read from.
     */
    public boolean takesRequests() {
        return outlet.takesAnswers();
    }

    /** The client takes more. */
    public void writable() {
        shard.change(this::goOn);
    }

    private void goOn() {
        if (closed) return;
        LongAnswer answer = outlet.longAnswer();
        if (answer != null && !outlet.goOn(answer)) {
            if (outlet.takesFragment()) goOnLater();
            return;
        }
        if (answer != null && !endsWith(answer)) return;
        for (int left = limits.turnSteps(); !closed && !lagging.isEmpty() && room(); left--) {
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

    /** Serves the watcher of a long answer as the others again; false if that answer can't be made whole any more. */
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

    /** The moment for progress reports of watchers that want them, once in an interval. */
    public void tick() {
        shard.change(() -> {
            // apart, since a send may end the stream
            List<Watcher> all = closed ? List.of() : List.copyOf(watchers.values());
            for (Watcher watcher : all) {
                if (closed || watcher.is(State.COMPACTED) || !isAllowed(watcher)) continue;
                if (watcher.progressNotify && !watcher.sent && shard.reports(watcher) && room()) report(watcher.id);
                watcher.sent = false;
            }
        });
    }

    /** Ends all watchers; nothing is sent any more. */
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
        watchers.clear();
        lagging.clear();
        doubtful.clear();
    }

    /** Ends in a way that has the client go on elsewhere, though it did nothing wrong. */
    private void end() {
        if (closed) return;
        leave();
        sink.breakOff();
    }

    /** Ends for a reason that nobody expected, which is this stream's alone. */
    void fail(RuntimeException unexpected) {
        shard.tell(unexpected);
        end();
    }

    /** Ends together with its shard's picture of it. */
    void breakOff() {
        closed = true;
        for (Watcher watcher : watchers.values()) watcher.drop();
        forget();
        sink.breakOff();
    }

    /** Refusals come in etcd's order: revision, rights, range, id. */
    private void create(WatchRequest.Create request) {
        Bytes key = request.key().isEmpty() ? ZERO_KEY : request.key();
        Bytes end = request.rangeEnd();
        Object rights = shard.source().rights(); // before they are looked at
        String reason;
        try {
            reason = refusal(request, key, end);
        } catch (RuntimeException unexpected) {
            fail(unexpected);
            return;
        }
        if (reason != null) {
            answer(new WatchResponse(shard.newestHeader(), REFUSED, true, true, 0, reason, false));
            return;
        }
        long id = request.watchId() == 0 ? freeId() : request.watchId();
        KeyRange range = KeyRange.of(key.compact(), end.compact());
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
        watchers.remove(watcher.id);
        lagging.remove(watcher);
        doubtful.remove(watcher);
        answer(new WatchResponse(shard.newestHeader(), watcher.id, false, true, 0, reason, false));
    }

    /**
     * Whether the watcher may still hear of its keys; that is looked at once after each change of rights. One that may
     * not ends.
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

    /** All has been dealt with that had happened when a report was asked for: one for the whole stream, or none. */
    void report() {
        reportAsked = false;
        if (!closed && isWatching() && room() && allReport()) report(ALL_WATCHERS);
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
     * Whether all may be told of progress, but for those that a compaction has ended: they never hear anything again.
     */
    private boolean allReport() {
        for (Iterator<Watcher> each = doubtful.iterator(); each.hasNext(); each.remove()) {
            Watcher watcher = each.next();
            if (!watcher.is(State.COMPACTED) && !shard.reports(watcher)) return false;
        }
        return true;
    }

    /** Whether the watcher may be told of progress is to be looked at again. */
    void doubts(Watcher watcher) {
        doubtful.add(watcher);
    }

    private void report(long id) {
        long began = shard.nanoTime();
        send(new WatchResponse(shard.header(shard.dealt()), id, false, false, 0, "", false));
        shard.counts().reported(shard.nanoTime() - began);
    }

    private void answer(WatchResponse response) {
        long began = shard.nanoTime();
        send(response);
        shard.counts().answered(shard.nanoTime() - began);
    }

    private void send(WatchResponse response) {
        try {
            outlet.send(response.encoded(List.of()));
        } catch (RuntimeException unexpected) {
            fail(unexpected);
        }
    }

    /** Whether the client, or the transport for it, takes one more answer. */
    boolean room() {
        return outlet.room();
    }

    /** Sends events; to be called only when there is {@link #room}. */
    void send(Watcher watcher, Payload payload) {
        watcher.sent = true;
        long began = shard.nanoTime();
        try {
            if (!isAllowed(watcher)) return;
            if (watcher.fragment) {
                for (Bytes piece : payload.pieces(watcher.id, limits.fragmentBytes())) outlet.send(piece);
            } else {
                outlet.send(payload.message(watcher.id));
            }
        } catch (RuntimeException unexpected) {
            fail(unexpected);
        }
        shard.counts().sent(payload.count(), shard.nanoTime() - began);
    }

    /**
     * The same with events that are too many to be made at once; all watchers of the stream wait until the client has
     * taken them.
     */
    void send(Watcher watcher, LongRevision events) {
        watcher.sent = true;
        try {
            if (!isAllowed(watcher)) return;
            LongAnswer answer = new LongAnswer(watcher, events, shard.source());
            if (!watcher.fragment && answer.lengthBytes() > Integer.MAX_VALUE) {
                cancel(watcher, TOO_LONG);
                return;
            }
            watcher.become(State.LAGGING);
            outlet.send(answer);
        } catch (RuntimeException unexpected) {
            fail(unexpected);
            return;
        }
        shard.counts().sent(events.places().size(), 0);
        if (watcher.fragment) goOnLater();
    }

    /** There was no room for the events from {@link Watcher#next} on. */
    void lags(Watcher watcher) {
        watcher.become(State.LAGGING);
        lagging.add(watcher);
    }

    /** Ends a watcher that needs what is compacted; its id stays taken. */
    void compacted(Watcher watcher, long compactRevision) {
        shard.remove(watcher);
        watcher.become(State.COMPACTED);
        answer(new WatchResponse(shard.header(0), watcher.id, false, true, compactRevision, "", false));
    }

    Collection<Watcher> watchers() {
        return watchers.values();
    }
}
