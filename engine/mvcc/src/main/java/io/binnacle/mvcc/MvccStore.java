package io.binnacle.mvcc;

import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendView;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.Waker;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyIndex;
import java.util.function.BooleanSupplier;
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
    private final SortMemory sortMemory;
    private final long answerBytesMax;
    private final StoreLimits limits;
    private final CompactionHashes hashes = new CompactionHashes();
    private long revision;
    private long compactRevision;
    private boolean open;
    private Runnable between = () -> {};

    MvccStore(KeyIndex index, Backend backend, MvccConfig config, StoredKeys.Progress progress) {
        this.index = index;
        this.backend = backend;
        this.revision = progress.revision();
        this.compactRevision = Math.max(progress.finished(), progress.scheduled());
        this.counts = config.counts();
        this.sortMemory = new SortMemory(config.answerBytesMax());
        this.answerBytesMax = config.answerBytesMax();
        this.limits = config.limits();
        this.compaction = new CompactionWork(index, backend, config, hashes, progress);
    }

    /** The same, reading by turns. */
    public static MvccStore restore(Backend backend, MvccConfig config, AttachmentSink attachments) {
        return restore(backend, config, attachments, ReadAhead.BY_TURNS);
    }

    /**
     * Reads the backend's bucket {@code key} once and rebuilds the index. A compaction that was scheduled and not
     * finished is taken up again: its revision counts as compacted at once, its job waits for {@link #compactor}.
     *
     * @param ahead how a large store is read
     * @throws IllegalStateException if the bucket holds what is no revision
     */
    public static MvccStore restore(Backend backend, MvccConfig config, AttachmentSink attachments, ReadAhead ahead) {
        return restore(backend, config, attachments, StoredKeys.read(backend, ahead, config.limits()));
    }

    /** The same, of keys that were read from the backend, or from the file that it stands on now. */
    public static MvccStore restore(Backend backend, MvccConfig config, AttachmentSink attachments, StoredKeys keys) {
        keys.attach(attachments);
        return new MvccStore(keys.index(), backend, config, keys.progress());
    }

    /** The newest revision; 1 in a store that was never written to. */
    public long revision() {
        return revision;
    }

    /** Revisions below are not readable; -1 if nothing was ever compacted. */
    public long compactRevision() {
        return compactRevision;
    }

    /** Keys in the index, deleted ones that no compaction has passed yet included: a figure for metrics. */
    public int keys() {
        return index.keys();
    }

    /**
     * The keys as they are now. Made once for each batch of entries; the caller holds it once and releases it when it
     * has published the next one.
     */
    public MvccView view() {
        Check.that(!open, "a view inside of a transaction");
        MvccView view =
                new MvccView(revision, compactRevision, index.view(), backend.view(), sortMemory, limits.wholeBytes());
        compaction.published(view);
        return view;
    }

    /**
     * Sets what runs inside a large transaction at regular intervals, counted in changes and reads, on the apply
     * thread: whatever shares the thread takes its turns there. It must not use the store; what readers see is the
     * state before the transaction.
     */
    public void betweenChanges(Runnable turn) {
        this.between = turn;
    }

    void changedMuch() {
        between.run();
    }

    SortMemory sortMemory() {
        return sortMemory;
    }

    /** The longest answer to a transaction that is made as a whole. */
    long answerBytesMax() {
        return answerBytesMax;
    }

    StoreLimits limits() {
        return limits;
    }

    /** Begins the transaction of one entry. */
    public WriteTxn write(LeaseBook leases) {
        Check.that(!open, "a transaction inside of another");
        open = true;
        return new WriteTxn(this, index, backend, leases, revision + 1);
    }

    /** What this store and those before it have done. Any thread. */
    public StoreCounts counts() {
        return counts;
    }

    void ended(long newRevision) {
        open = false;
        revision = newRevision;
    }

    /** Makes revisions below {@code at} unreadable at once and starts to delete what nobody can read any more. */
    public CompactionAnswer compact(long at) {
        Check.that(!open, "a compaction inside of a transaction");
        if (at <= compactRevision) return new CompactionAnswer.Compacted(compaction.last());
        if (at > revision) return new CompactionAnswer.Future();
        CompactionJob job = compaction.schedule(at, compactRevision);
        compactRevision = at;
        return new CompactionAnswer.Started(job);
    }

    /**
     * The apply thread's share of a compaction, a bounded slice: trims the index and deletes what the compactor found.
     * To be called between entries. What it deletes belongs to no entry: call
     * {@link Backend#maintained} when it answers more than 0, so that the backend may commit it.
     *
     * @return amount of work done; 0: nothing to do
     */
    public int maintain() {
        Check.that(!open, "a compaction slice inside of a transaction");
        return compaction.applySlice();
    }

    /** Whether {@link #maintain} has something to do now. Any thread. */
    public boolean maintenanceDue() {
        return compaction.sliceDue();
    }

    /** Whether the agent of {@link #compactor} has something to do, so that it is to be woken. Any thread. */
    public boolean scanDue() {
        return compaction.toScan() != null;
    }

    /**
     * The agent that finds what compactions may delete, and takes their hash. It only reads, from the newest view, so
     * it may have a thread of its own; the deletions happen in {@link #maintain}. It sleeps while {@link #scanDue} is
     * false.
     *
     * @param applyWaker wakes the apply thread when {@link #maintain} has something to do
     */
    public Agent compactor(Clock clock, Waker applyWaker) {
        return new Compactor(compaction, clock, applyWaker);
    }

    /** The hashes that compactions took since the start, by revision, for members to compare. Any thread. */
    public CompactionHashes compactionHashes() {
        return hashes;
    }

    /** The hash of the keys at a revision; the caller holds the view. Reads the whole bucket. Any thread. */
    public HashAnswer hash(MvccView view, long at) {
        return Check.present(hash(view, at, () -> true));
    }

    /**
     * The same, null if {@code wanted}, which is asked every few thousand records, says that nobody waits for it any
     * more.
     */
    public @Nullable HashAnswer hash(MvccView view, long at, BooleanSupplier wanted) {
        CompactionHashes.Stored stored = hashes.find(at);
        if (stored != null) return new HashAnswer.Hash(stored.hash(), at, stored.compactRevision(), view.revision());
        if (at > 0 && at < view.compactRevision()) return new HashAnswer.Refused(KvRefusal.COMPACTED);
        if (at > view.revision()) return new HashAnswer.Refused(KvRefusal.FUTURE_REVISION);
        long resolved = at == 0 ? view.revision() : at;
        KvHash hash = new KvHash(view.compactRevision(), resolved, false);
        HashedRecords records = new HashedRecords(view.index(), hash, wanted);
        view.backend().pass(Bucket.KEY, KvHash.BEGIN, KvHash.end(resolved), records);
        if (records.unwanted) return null;
        return new HashAnswer.Hash(hash.value(), resolved, view.compactRevision(), view.revision());
    }

    /** Adds records to a hash until nobody waits for it. */
    private static final class HashedRecords implements BackendView.ScanVisitor {
        /** Some milliseconds of work. */
        private static final int STEP_RECORDS = 4096;

        private final IndexView index;
        private final KvHash hash;
        private final BooleanSupplier wanted;
        private int sinceAsked;
        private boolean unwanted;

        HashedRecords(IndexView index, KvHash hash, BooleanSupplier wanted) {
            this.index = index;
            this.hash = hash;
            this.wanted = wanted;
        }

        @Override
        public boolean accept(Bytes key, Bytes value) {
            hash.add(index, key, value);
            if (++sinceAsked == STEP_RECORDS) {
                sinceAsked = 0;
                unwanted = !wanted.getAsBoolean();
            }
            return !unwanted;
        }
    }
}
