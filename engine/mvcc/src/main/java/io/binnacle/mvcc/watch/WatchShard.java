package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.kv.WatchRequest;
import io.binnacle.io.Clock;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.watch.Watcher.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jctools.queues.varhandle.SpscVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The watchers of one event loop. The loop owns everything here but {@link #offer} and {@link #wake}, which are the
 * apply thread's.
 *
 * <p>Invariants: every revision up to {@link #revision} is dealt with: each synced watcher was sent its events of it,
 * or the watcher's {@code next} is above; while a batch is being sent this holds for those before it. The recent
 * batches are the newest revisions up to {@link #revision}, without a gap. A watcher that is not synced has a
 * {@code next} from which on it still needs everything. While there is something to do a turn is scheduled.
 *
 * <p>While there is no watcher the apply thread hands over nothing. The first watcher raises {@link #watching} before
 * it looks at the newest view; the apply thread publishes a view before it looks at {@link #watching}. So a batch that
 * is not handed over is in the view from which the watcher starts.
 */
public final class WatchShard {

    private final WatchLoop loop;
    private final WatchSource source;
    private final WatchLimits limits;
    private final WatchCounts counts;
    private final Clock clock;

    private final Queue<PublishedBatch> queue;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Runnable work = this::work;
    private final Runnable turn = this::turn;
    private volatile boolean overflowed;
    private volatile boolean watching;
    private volatile int watcherCount;
    private volatile int streamCount;

    private final Set<WatchStream> streams = new LinkedHashSet<>();
    private final LateWatchers late;
    private final RecentBatches recent;
    /** Streams that are to report once a revision is dealt with, the lowest one first. */
    private final ArrayDeque<Report> reports = new ArrayDeque<>();

    private RangeIndex<WatchGroup> index = new RangeIndex<>();
    /** The batch whose events are being sent, null between two. */
    private @Nullable RecentBatch sending;
    /**
     * The groups that hear of it, the one that is being served, and from where on downwards its members still are to
     * be.
     */
    private final List<WatchGroup> found = new ArrayList<>();

    private int groupAt;
    private int memberAt;
    private long revision;
    /** Batches up to this revision were perhaps not handed over; 0 if all were. */
    private long lost;
    /** Watchers that are not ended; {@link #watcherCount} tells others. */
    private int members;

    private record Report(WatchStream stream, long revision) {}

    WatchShard(
            WatchLoop loop,
            WatchSource source,
            WatchLimits limits,
            WatchCatchUp catchUp,
            WatchCounts counts,
            Clock clock) {
        this.loop = loop;
        this.source = source;
        this.limits = limits;
        this.counts = counts;
        this.clock = clock;
        this.queue = new SpscVarHandleArrayQueue<>(limits.queueBatches());
        this.recent = new RecentBatches(limits.recentBatches(), limits.recentBytes());
        this.late = new LateWatchers(this, loop, limits, catchUp);
    }

    /** Takes a batch if anybody watches; never waits. Apply thread, after the batch's view was published. */
    void offer(PublishedBatch batch) {
        if (!watching) return;
        if (queuedBytes.get() > limits.queueBytes() || !queue.offer(batch)) {
            overflowed = true;
        } else {
            queuedBytes.addAndGet(batch.bytes());
        }
    }

    /** Has the loop look at the queue. Apply thread. */
    void wake() {
        if (watching && !scheduled.get() && scheduled.compareAndSet(false, true)) loop.execute(turn);
    }

    /** What was published is no longer all that happened: every watcher is to read from the store. Apply thread. */
    void reset() {
        overflowed = true;
    }

    /** Watchers. Any thread. */
    int watchers() {
        return watcherCount;
    }

    /** Watchers that are behind and have to be caught up from the store. Any thread. */
    int slowWatchers() {
        return late.count();
    }

    /** Streams. Any thread. */
    int streams() {
        return streamCount;
    }

    /** Revisions that wait in the queue. Any thread. */
    int pending() {
        return queue.size();
    }

    WatchCounts counts() {
        return counts;
    }

    /** The clock of what is counted. */
    long nanoTime() {
        return clock.nanoTime();
    }

    WatchSource source() {
        return source;
    }

    /** Begins a stream. */
    public WatchStream open(WatchSink sink, WatchGate gate) {
        WatchStream stream = new WatchStream(this, sink, gate, limits);
        streams.add(stream);
        streamCount = streams.size();
        return stream;
    }

    void closed(WatchStream stream) {
        streams.remove(stream);
        streamCount = streams.size();
    }

    private void turn() {
        change(work);
    }

    /**
     * Takes a step that changes what is kept here. If one ends half-way, nobody knows any more who lacks what: all
     * streams end, and their clients go on from where they were, here or elsewhere. The loop hears of the reason.
     */
    void change(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error unexpected) {
            startOver(unexpected);
            throw unexpected;
        }
    }

    private void startOver(Throwable reason) {
        List<WatchStream> all = List.copyOf(streams);
        streams.clear();
        streamCount = 0;
        index = new RangeIndex<>();
        late.clear();
        recent.clear();
        reports.clear();
        sending = null;
        found.clear();
        memberAt = -1;
        members = 0;
        watcherCount = 0;
        watching = false;
        for (WatchStream stream : all) {
            try {
                stream.breakOff();
            } catch (RuntimeException another) { // the rest must end all the same
                reason.addSuppressed(another);
            }
        }
    }

    /** Has the loop hear of something that went wrong for one stream only, without an end to what is being done. */
    void tell(RuntimeException unexpected) {
        loop.execute(() -> {
            throw unexpected;
        });
    }

    /** Runs a task after what else waits for the loop. */
    void later(Runnable task) {
        loop.executeLater(task);
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) loop.executeLater(turn);
    }

    /** Sends some of what waits; thousands of watchers of one key must not keep the loop from its other clients. */
    private void work() {
        scheduled.set(false); // before looking: what is offered from now on schedules anew
        if (overflowed) {
            overflowed = false;
            lost = source.revision(); // at least what was lost when the flag went up; what comes later is in the queue
        }
        for (int left = limits.turnSteps(); left > 0; left--) {
            if (isReportDue()) {
                reports.remove().stream().report();
                continue;
            }
            if (sending == null && !takeBatch()) break;
            left = send(left);
        }
        if (lost > 0 && sending == null && queue.isEmpty()) {
            if (revision < lost) lose(lost);
            lost = 0;
            late.startRound();
        }
        if (sending != null || !queue.isEmpty() || isReportDue()) schedule();
    }

    private boolean takeBatch() {
        PublishedBatch batch = queue.poll();
        if (batch == null) return false;
        queuedBytes.addAndGet(-batch.bytes());
        begin(batch);
        return true;
    }

    private void begin(PublishedBatch published) {
        long at = published.batch().revision();
        if (at <= revision) return; // from before the first watcher came, or read from the store
        if (at > revision + 1) lose(at - 1);
        revision = at;
        if (members == 0) return;
        RecentBatch batch = new RecentBatch(published, source.header(at).encoded(), source, limits);
        recent.add(batch);
        found.clear();
        sending = batch;
        groupAt = -1;
        memberAt = -1;
    }

    /** Goes on with the batch that is being sent, if there is one, as long as there are steps left; how many are. */
    private int send(int steps) {
        RecentBatch batch = sending;
        if (batch == null) return steps;
        int left = batch.isMatched() ? steps : batch.match(index, found, steps);
        if (left == 0) return 0;
        while (memberAt >= 0 || ++groupAt < found.size()) {
            WatchGroup group = found.get(groupAt);
            if (memberAt < 0) memberAt = group.count() - 1;
            left = serve(batch, group, left);
            if (left == 0) return 0;
        }
        sending = null;
        found.clear();
        late.startRound();
        return left;
    }

    /**
     * Serves members of a group, one a step; from the end, since one who leaves meanwhile is replaced by the last, who
     * was served. Who comes meanwhile needs nothing of this batch, or reads it from the store.
     */
    private int serve(RecentBatch batch, WatchGroup group, int steps) {
        Payload payload = null;
        int flavor = -1;
        int left = steps;
        while (memberAt >= 0 && left > 0) {
            Watcher watcher = group.served(memberAt--);
            left--;
            if (watcher == null || watcher.next > batch.revision) continue;
            if (watcher.flavor != flavor) {
                flavor = watcher.flavor;
                payload = payload(batch, watcher);
                if (payload != null) left = Math.max(0, left - payload.count());
            }
            if (payload != null) deliver(watcher, payload, batch.revision);
        }
        return left;
    }

    private @Nullable Payload payload(RecentBatch batch, Watcher watcher) {
        long before = batch.bytes();
        Payload payload = batch.payload(watcher.group, watcher.flavor);
        recent.grew(batch, batch.bytes() - before);
        return payload;
    }

    /** Sends the events of a revision and moves the watcher past it, unless there is no room or they are too many. */
    private void deliver(Watcher watcher, Payload payload, long at) {
        if (payload == RecentBatch.TOO_LONG) {
            watcher.next = at;
            late.add(watcher);
        } else if (!watcher.stream.room()) {
            watcher.next = payload.firstRevision;
            watcher.stream.lags(watcher);
        } else {
            watcher.next = at + 1;
            watcher.stream.send(watcher, payload);
        }
    }

    /** Revisions up to this one did not come: whoever is not past them reads them from the store. */
    private void lose(long upTo) {
        for (WatchStream stream : streams) {
            for (Watcher watcher : stream.watchers()) {
                if (!watcher.is(State.SYNCED) || watcher.next > upTo) continue;
                watcher.next = Math.max(watcher.next, revision + 1);
                late.add(watcher);
            }
        }
        recent.clear();
        revision = upTo;
    }

    /** Registers a watcher; what it starts from and when it was made are one moment. */
    Watcher add(WatchStream stream, long id, KeyRange range, WatchRequest.Create request, Object rights) {
        boolean first = !watching;
        watching = true;
        long newest = source.revision();
        if (first) {
            recent.clear();
            revision = Math.max(revision, newest);
            if (!reports.isEmpty()) schedule();
        }
        WatchGroup group = index.get(range);
        if (group == null) {
            group = new WatchGroup(range, revision);
            index.put(range, group);
        }
        long start = request.startRevision();
        long next = start == 0 ? newest + 1 : start;
        Watcher watcher = new Watcher(stream, group, id, request, next, newest, rights);
        watcherCount = ++members;
        return watcher;
    }

    /** Serves a new watcher, once its client was told of it. */
    void begin(Watcher watcher) {
        if (watcher.is(State.ENDED)) return;
        if (watcher.start == 0 || watcher.start > watcher.seen) return; // synced, from what comes
        late.add(watcher);
        late.startRound();
    }

    /** Takes a watcher out; without effect if it is not in. */
    void remove(Watcher watcher) {
        if (watcher.is(State.ENDED)) return;
        boolean counted = !watcher.is(State.COMPACTED);
        watcher.become(State.ENDED);
        late.remove(watcher);
        if (!counted) return;
        if (watcher.group.remove()) index.remove(watcher.group.range);
        watcherCount = --members;
        if (members == 0) {
            watching = false;
            recent.clear();
        }
    }

    /**
     * Brings a watcher that has room on from {@code next}: it is synced if it lacks nothing or only what is still at
     * hand, else it has to wait for a round.
     */
    void settle(Watcher watcher) {
        while (watcher.next <= revision) {
            long at = watcher.next;
            if (!recent.has(at) || !recent.get(at).isMatched()) {
                late.add(watcher);
                late.startRound();
                return;
            }
            Payload payload = payload(recent.get(at), watcher);
            if (payload == null) {
                watcher.next++;
            } else {
                deliver(watcher, payload, at);
            }
            if (watcher.is(State.ENDED)) return;
            if (watcher.next == at) { // it has to wait again
                late.startRound();
                return;
            }
        }
        watcher.become(State.SYNCED);
    }

    /** Has a stream report once everything is dealt with that has happened by now. */
    void report(WatchStream stream) {
        reports.add(new Report(stream, source.revision()));
        if (reports.size() == 1 && isReportDue()) reports.remove().stream().report();
    }

    private boolean isReportDue() {
        Report next = reports.peek();
        return next != null && sending == null && next.revision() <= revision;
    }

    /** Whether the watcher has had everything up to {@link #dealt} and may be told so. */
    boolean reports(Watcher watcher) {
        return watcher.is(State.SYNCED)
                && dealt() >= watcher.start
                && dealt() >= watcher.seen
                && dealt() >= watcher.next - 1;
    }

    /** Every revision up to this one is dealt with. */
    long dealt() {
        return sending == null ? revision : revision - 1;
    }

    ResponseHeader header(long at) {
        return source.header(at);
    }

    ResponseHeader newestHeader() {
        return source.header(source.revision());
    }
}
