package io.binnacle.mvcc;

import io.binnacle.backend.Backend;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.Waker;
import io.binnacle.mvcc.index.KeyIndex;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The store: the index in memory, the records in the backend, and the revision that counts its transactions. Apply
 * thread only, except {@link #compactor}'s agent and {@link #hash}.
 *
 * <p>Invariants: {@code compactRevision <= revision}; every revision in the index that no compaction has passed is in
 * the backend's bucket {@code key}; at most one transaction is open.
 */
public final class MvccStore {

    private final KeyIndex index;
    private final Backend backend;
    private final CompactionWork compaction;
    private final StoreCounts counts;
    private final StoreLimits limits;
    private final CompactionHashes hashes = new CompactionHashes();
    private long revision;
    private long compactRevision;
    private boolean open;
    private Runnable between = () -> {};
    private Consumer<Runnable> diskWait = Runnable::run;

    MvccStore(KeyIndex index, Backend backend, MvccConfig config, StoredKeys.Progress progress) {
        this.index = index;
        this.backend = backend;
        this.revision = progress.revision();
        this.compactRevision = Math.max(progress.finished(), progress.scheduled());
        this.counts = config.counts();
        this.limits = config.limits();
        this.compaction = new CompactionWork(index, backend, config, hashes, progress);
    }

    /**
     * Rebuilds the index in one scan of the backend's {@code key} bucket. A scheduled but unfinished compaction is
     * resumed: its revision is treated as compacted immediately, and its job waits for {@link #compactor}.
     *
     * @param attachments gets each leased key with the lease recorded in its latest value, which may not exist
     * @throws IllegalStateException if the bucket contains something that is not a revision
     */
    public static MvccStore restore(Backend backend, MvccConfig config, ObjLongConsumer<Bytes> attachments) {
        return restore(backend, config, attachments, StoredKeys.read(backend, ReadAhead.BY_TURNS, config.limits()));
    }

    /** Restores the store from keys already read from the backend, or from the file it currently uses. */
    public static MvccStore restore(
            Backend backend, MvccConfig config, ObjLongConsumer<Bytes> attachments, StoredKeys keys) {
        keys.attach(attachments);
        return new MvccStore(keys.index(), backend, config, keys.progress());
    }

    /** The newest revision; 1 in a store that was never written to. */
    public long revision() {
        return revision;
    }

    /** Revisions below this one are unreadable; -1 if the store was never compacted. */
    public long compactRevision() {
        return compactRevision;
    }

    /**
     * Returns a view of the current keys, created once per batch of entries. The caller owns one reference and releases
     * it after publishing the next view.
     */
    public MvccView view() {
        MvccView view = privateView();
        compaction.published(view);
        return view;
    }

    /** Returns a view that is not meant to be published, and that the caller must release. */
    public MvccView privateView() {
        Check.that(!open, "view requested inside a transaction");
        return new MvccView(revision, compactRevision, index.view(), backend.view(), limits);
    }

    /**
     * Sets a callback that runs periodically on the apply thread during a large transaction, so that other work sharing
     * the thread can proceed. The interval is measured in changes and reads. The callback must not use the store;
     * readers see the state before the transaction.
     */
    public void betweenChanges(Runnable turn) {
        this.between = turn;
    }

    void changedMuch() {
        between.run();
    }

    /**
     * Sets how a transaction waits for a value that is not in memory. The callback has the read run on any thread, and
     * returns once it has ended. Meanwhile it may do what {@link #betweenChanges} allows.
     */
    public void onColdValue(Consumer<Runnable> wait) {
        this.diskWait = wait;
    }

    void awaitDisk(Runnable read) {
        diskWait.accept(read);
    }

    StoreLimits limits() {
        return limits;
    }

    /** Begins the transaction of one entry. */
    public WriteTxn write(LeaseBook leases) {
        Check.that(!open, "a transaction is already open");
        open = true;
        return new WriteTxn(this, index, backend, leases, revision + 1);
    }

    /** Cumulative metrics for this store and its predecessors. Thread-safe. */
    public StoreCounts counts() {
        return counts;
    }

    void ended(long newRevision) {
        open = false;
        revision = newRevision;
    }

    /** Makes revisions below {@code at} unreadable immediately and starts deleting the unreachable records. */
    public CompactionAnswer compact(long at) {
        Check.that(!open, "compaction requested inside a transaction");
        if (at <= compactRevision) return new CompactionAnswer.Compacted(compaction.last());
        if (at > revision) return new CompactionAnswer.Future();
        CompactionJob job = compaction.schedule(at, compactRevision);
        compactRevision = at;
        return new CompactionAnswer.Started(job);
    }

    /**
     * Runs a bounded slice of the apply thread's compaction work: trims the index and deletes the records the compactor
     * found. Call between entries. The deletions are not part of any entry, so if the result is positive, call
     * {@link Backend#maintained} to let the backend commit them.
     *
     * @return the amount of work done; 0 if there was nothing to do
     */
    public int maintain() {
        Check.that(!open, "compaction slice run inside a transaction");
        return compaction.applySlice();
    }

    /** Whether {@link #maintain} has work to do. Thread-safe. */
    public boolean maintenanceDue() {
        return compaction.sliceDue();
    }

    /** Whether the {@link #compactor} agent has work to do and should be woken. Thread-safe. */
    public boolean scanDue() {
        return compaction.toScan() != null;
    }

    /**
     * The agent that finds the records a compaction may delete and computes the compaction hash. It only reads, from
     * the latest view, so it can run on its own thread; the deletions happen in {@link #maintain}. It sleeps while
     * {@link #scanDue} is false.
     *
     * @param applyWaker wakes the apply thread when {@link #maintain} has work to do
     */
    public Agent compactor(Clock clock, Waker applyWaker) {
        return new Compactor(compaction, clock, applyWaker);
    }

    /** The hashes computed by compactions since startup, by revision, for comparison between members. Thread-safe. */
    public CompactionHashes compactionHashes() {
        return hashes;
    }

    /** The compaction that is looking for records to delete; null if there is none. Thread-safe. */
    public @Nullable CompactionJob runningCompaction() {
        return compaction.scanning();
    }

    /** See {@link HashSlice#of}. Thread-safe. */
    public @Nullable HashSlice hashSlice(MvccView view, long at, long from, Runnable pause) {
        return HashSlice.of(view, at, from, runningCompaction() != null, pause);
    }

    /** Hashes the keys at a revision by reading the whole bucket. The caller must hold the view. Thread-safe. */
    public HashAnswer hash(MvccView view, long at) {
        return Check.present(hash(view, at, () -> true));
    }

    /**
     * Cancellable variant: polls {@code wanted} every few thousand records and returns null if the caller is no longer
     * waiting.
     */
    public @Nullable HashAnswer hash(MvccView view, long at, BooleanSupplier wanted) {
        if (at > 0 && at <= view.compactRevision()) hashes.want();
        CompactionHashes.Stored stored = hashes.find(at);
        if (stored != null) return new HashAnswer.Hash(stored.hash(), at, stored.compactRevision(), view.revision());
        return rehash(view, at, wanted);
    }

    /** Like the cancellable {@code hash}, but reads the records even if a compaction has hashed them. */
    public static @Nullable HashAnswer rehash(MvccView view, long at, BooleanSupplier wanted) {
        if (at > 0 && at < view.compactRevision()) return new HashAnswer.Refused(KvRefusal.COMPACTED);
        if (at > view.revision()) return new HashAnswer.Refused(KvRefusal.FUTURE_REVISION);
        long resolved = at == 0 ? view.revision() : at;
        KvHash hash = new KvHash(view.compactRevision(), resolved, false);
        ViewReads state = new ViewReads(view, wanted);
        boolean[] goesOn = {true};
        view.backend().pass(Bucket.KEY, KvHash.BEGIN, KvHash.end(resolved), (key, record) -> {
            hash.add(view.index(), key, record);
            goesOn[0] = state.visited();
            return goesOn[0];
        });
        if (!goesOn[0]) return null;
        return new HashAnswer.Hash(hash.value(), resolved, view.compactRevision(), view.revision());
    }
}
