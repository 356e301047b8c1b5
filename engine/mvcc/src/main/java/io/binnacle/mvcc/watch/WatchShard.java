package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.kv.WatchRequest;
import io.binnacle.base.SharedBudget;
import io.binnacle.io.Clock;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.watch.Watcher.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jctools.queues.varhandle.SpscVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The watchers of one event loop. Everything is confined to the loop except {@link #offer} and {@link #wake}, which the
 * apply thread calls.
 *
 * <p>Invariants: every revision up to {@link #revision} has been processed, meaning that each synced watcher was either
 * sent its events or has a higher {@code next}. While a batch is being sent, this holds for the revisions before it.
 * The recent batches are the latest revisions up to {@link #revision}, with no gaps. A watcher that is not synced still
 * needs everything from its {@code next} onwards. A turn is scheduled whenever work is pending.
 *
 * <p>The apply thread hands over nothing while there are no watchers. The first watcher sets {@link #watching} before
 * reading the latest view, and the apply thread publishes a view before reading {@link #watching}. Any batch that is
 * not handed over is therefore in the view the watcher starts from.
 */
public final class WatchShard {

    final EarlierViews earlier;
    final LateWatchers late;

    private final WatchLoop loop;
    private final WatchSource source;
    private final WatchLimits limits;
    private final WatchCounts counts;
    private final SharedBudget watcherBytes;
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
    /** The last value of {@link #dealt} at which no watcher was behind. */
    private volatile long served;
    /** The last value of {@link #dealt} at which no watcher waited for the member: for a round, or for memory. */
    private volatile long offered;

    private final Set<WatchStream> streams = new LinkedHashSet<>();
    private final RecentBatches recent;
    /** Streams waiting to report progress once a revision has been processed, lowest revision first. */
    private final ArrayDeque<Report> reports = new ArrayDeque<>();

    private RangeIndex<WatchGroup> index = new RangeIndex<>();
    /** The batch whose events are being sent; null between batches. */
    private @Nullable RecentBatch sending;
    /**
     * The groups matching that batch, the group being served, and the index of its next member to serve (counting
     * down).
     */
    private final List<WatchGroup> found = new ArrayList<>();

    private int groupAt;
    private int memberAt;
    private long revision;
    /** Batches up to this revision may have been dropped; 0 if none were. */
    private long lost;
    /** The number of active watchers; published to other threads through {@link #watcherCount}. */
    private int members;
    /** How many of them are not synced. */
    private int behind;

    private record Report(WatchStream stream, long revision) {}

    WatchShard(
            WatchLoop loop,
            WatchSource source,
            WatchLimits limits,
            WatchCatchUp catchUp,
            WatchCounts counts,
            SharedBudget watcherBytes,
            Clock clock) {
        this.earlier = catchUp.earlier;
        this.loop = loop;
        this.source = source;
        this.limits = limits;
        this.counts = counts;
        this.watcherBytes = watcherBytes;
        this.clock = clock;
        this.queue = new SpscVarHandleArrayQueue<>(limits.queueBatches());
        this.recent = new RecentBatches(limits.recentBatches(), limits.recentBytes());
        this.late = new LateWatchers(this, loop, limits, catchUp);
    }

    /**
     * Enqueues a batch if there are any watchers. Never blocks. Call on the apply thread after publishing the batch's
     * view.
     */
    void offer(PublishedBatch batch) {
        if (!watching) return;
        if (queuedBytes.get() > limits.queueBytes() || !queue.offer(batch)) {
            overflowed = true;
        } else {
            queuedBytes.addAndGet(batch.bytes());
        }
    }

    /** Wakes the loop to process the queue. Apply thread only. */
    void wake() {
        if (watching && !scheduled.get() && scheduled.compareAndSet(false, true)) loop.execute(turn);
    }

    /**
     * Signals that the published batches are incomplete, so every watcher must catch up from the store. Apply thread
     * only.
     */
    void reset() {
        overflowed = true;
    }

    /** The number of watchers. Thread-safe. */
    int watchers() {
        return watcherCount;
    }

    /** The number of watchers that must catch up from the store. Thread-safe. */
    int slowWatchers() {
        return late.count();
    }

    /** All watchers have got their events up to this revision. Thread-safe. */
    long servedRevision() {
        return watching ? served : Long.MAX_VALUE;
    }

    /** Any watcher that still lacks events up to this revision has waited for its own client. Thread-safe. */
    long offeredRevision() {
        return watching ? offered : Long.MAX_VALUE;
    }

    /** Counts watchers that have fallen behind, or with a negative number, that no longer are. */
    void behind(int more) {
        behind += more;
    }

    /** The number of streams. Thread-safe. */
    int streams() {
        return streamCount;
    }

    /** The number of queued revisions. Thread-safe. */
    int pending() {
        return queue.size();
    }

    WatchCounts counts() {
        return counts;
    }

    /** The clock used for metrics. */
    long nanoTime() {
        return clock.nanoTime();
    }

    WatchSource source() {
        return source;
    }

    public WatchStream open(WatchSink sink, WatchGate gate) {
        WatchStream stream = new WatchStream(this, sink, gate, limits, watcherBytes);
        streams.add(stream);
        streamCount = streams.size();
        return stream;
    }

    /** The last watcher of each stream that is behind. */
    public List<Straggler> stragglers() {
        long newest = source.revision();
        return streams.stream()
                .map(stream -> stream.straggler(newest))
                .filter(Objects::nonNull)
                .toList();
    }

    void closed(WatchStream stream) {
        streams.remove(stream);
        late.awaitingMemory.remove(stream);
        streamCount = streams.size();
    }

    private void turn() {
        change(work);
    }

    /**
     * Runs a step that modifies the shard's state. If it fails partway, each watcher's position is unknown, so all
     * streams are aborted and their clients resume where they left off, on this member or another. The exception
     * propagates to the loop.
     */
    void change(Runnable step) {
        try {
            step.run();
            if (behind == 0) served = dealt();
            if (late.isEmpty()) offered = dealt();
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
        behind = 0;
        watcherCount = 0;
        watching = false;
        for (WatchStream stream : all) {
            try {
                stream.breakOff();
            } catch (RuntimeException another) { // the remaining streams must still be aborted
                reason.addSuppressed(another);
            }
        }
    }

    /** Reports a single stream's failure to the loop without interrupting the current work. */
    void tell(RuntimeException unexpected) {
        loop.execute(() -> {
            throw unexpected;
        });
    }

    /** Runs a task after the loop's other pending work. */
    void later(Runnable task) {
        loop.executeLater(task);
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) loop.executeLater(turn);
    }

    /**
     * Sends a bounded amount of pending output, so that thousands of watchers on one key cannot starve the loop's other
     * clients.
     */
    private void work() {
        scheduled.set(false); // clear first, so that a later offer schedules another turn
        if (overflowed) {
            overflowed = false;
            lost = source.revision(); // covers all dropped batches; later ones are in the queue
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
        if (at <= revision) return; // predates the first watcher, or read from the store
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

    /** Continues sending the current batch, if any, until the steps run out. Returns the number of steps left. */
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
     * Serves a group's members, one per step. Iterates backwards, because a watcher that leaves meanwhile is replaced
     * by the last one, which has already been served. A watcher that joins meanwhile either does not need this batch or
     * reads it from the store.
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

    /**
     * Sends a revision's events and advances the watcher past it, unless the stream is full or there are too many
     * events.
     */
    private void deliver(Watcher watcher, Payload payload, long at) {
        if (payload == RecentBatch.TOO_LONG) {
            watcher.next = at;
            late.add(watcher);
        } else if (!watcher.stream.flow.roomFor(payload.eventBytes())) {
            watcher.next = payload.firstRevision;
            watcher.stream.lags(watcher);
        } else {
            watcher.next = at + 1;
            watcher.stream.send(watcher, payload);
        }
    }

    /** Handles the loss of revisions up to the given one: watchers not yet past them catch up from the store. */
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

    /** Registers a watcher. Registration and the choice of its starting point are atomic. */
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

    /** Starts serving a new watcher, once its creation has been acknowledged to the client. */
    void begin(Watcher watcher) {
        if (watcher.is(State.ENDED)) return;
        if (watcher.start == 0 || watcher.start > watcher.seen) return; // synced: needs only future events
        MvccView view = source.hold();
        watcher.compacted = view.compactRevision();
        view.release();
        late.add(watcher);
        late.startRound();
    }

    /** Removes a watcher if it is registered. */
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
     * Advances a watcher whose stream has capacity, starting at {@code next}. It becomes synced if it is missing
     * nothing or only cached batches; otherwise it waits for a catch-up round.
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

    /** Makes a stream report progress once all revisions up to the current one have been processed. */
    void report(WatchStream stream) {
        reports.add(new Report(stream, source.revision()));
        if (reports.size() == 1 && isReportDue()) reports.remove().stream().report();
    }

    private boolean isReportDue() {
        Report next = reports.peek();
        return next != null && sending == null && next.revision() <= revision;
    }

    /** Whether the watcher has received everything up to {@link #dealt} and may be sent a progress notification. */
    boolean reports(Watcher watcher) {
        return watcher.is(State.SYNCED)
                && dealt() >= watcher.start
                && dealt() >= watcher.seen
                && dealt() >= watcher.next - 1;
    }

    /** Every revision up to this one has been processed. */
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
