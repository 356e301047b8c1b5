package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The index of a store's newest keys and the journal of how they came about. The index of an earlier moment is the
 * newest one with the later changes undone. One thread feeds it, and any may read.
 */
final class IndexMirror {
    /** Undoing fewer changes than this is not worth remembering. */
    private static final int REMEMBERED_EDITS_MIN = 1_000;

    private record Remembered(long revision, PackedIndex index) {}

    private final EditJournal journal = new EditJournal();
    private final RevisionClock clock = new RevisionClock();
    private final ProgressMeter progress = new ProgressMeter("Reading keys");
    private IndexBuilder index = new IndexBuilder(PackedIndex.EMPTY);

    /** The index is at this revision, or within the next one. */
    private long revision;

    private long awaited;
    private boolean complete;
    private @Nullable Problem stall;
    private @Nullable Remembered remembered;

    EditJournal journal() {
        return journal;
    }

    RevisionClock clock() {
        return clock;
    }

    ProgressMeter progress() {
        return progress;
    }

    /** Begins anew, with an index of one revision and a journal that starts at another. */
    synchronized void restart(long indexRevision, long journalStart) {
        journal.restart(journalStart);
        index = new IndexBuilder(PackedIndex.EMPTY);
        revision = indexRevision;
        awaited = 0;
        complete = false;
        remembered = null;
    }

    synchronized long revision() {
        return revision;
    }

    /** The key as the index has it. */
    synchronized Stat stat(Bytes key) {
        return index.get(key);
    }

    /** Adds keys that a scan has found at {@link #revision}. */
    synchronized void load(List<KeyValue> pairs) throws Problem {
        for (KeyValue pair : pairs) index.put(Stat.of(pair));
    }

    /** Records the next change. It skips the index if that has it already, or will get it from the scan. */
    synchronized void add(Edit edit, boolean toIndex) throws Problem {
        journal.add(edit);
        if (toIndex) index.put(edit.after());
    }

    /** Notes that all changes up to a revision have been added. */
    synchronized void reached(long last) {
        journal.reached(last);
        revision = Math.max(revision, last);
        notifyAll();
    }

    /** Notes that the index has all keys. */
    synchronized void complete() {
        complete = true;
        notifyAll();
    }

    /** Records why changes have stopped arriving; null means that they arrive again. */
    synchronized void stall(@Nullable Problem why) {
        stall = why;
        notifyAll();
    }

    synchronized @Nullable Problem stalled() {
        return stall;
    }

    /** Whether a request has waited for a revision beyond the journal since this was last asked. */
    synchronized boolean takeDemand() {
        boolean behind = awaited > journal.last();
        awaited = 0;
        return behind;
    }

    /** Waits until the journal has reached a revision. */
    synchronized void awaitJournal(long last, long nanos) throws IOException {
        awaited = Math.max(awaited, last);
        await(() -> journal.last() >= last, nanos);
    }

    /** The index at a revision, or null if that lies before the journal. */
    synchronized @Nullable PackedIndex at(long wanted, long nanos) throws IOException {
        awaited = Math.max(awaited, wanted);
        await(
                () -> wanted < journal.start()
                        || (complete && (wanted == revision || journal.last() >= Math.max(wanted, revision))),
                nanos);
        if (remembered != null && remembered.revision == wanted) return remembered.index;
        if (wanted < journal.start()) return null;
        List<Edit> later = journal.between(wanted + 1, Long.MAX_VALUE);
        IndexBuilder earlier = new IndexBuilder(index.build());
        for (Edit edit : later.reversed()) earlier.put(Check.present(edit.before()));
        if (later.size() >= REMEMBERED_EDITS_MIN) remembered = new Remembered(wanted, earlier.build());
        return earlier.build();
    }

    private void await(BooleanSupplier ready, long nanos) throws IOException {
        long deadline = System.nanoTime() + nanos;
        while (!ready.getAsBoolean()) {
            long left = deadline - System.nanoTime();
            if (left <= 0) throw stall == null ? new Preparing(progress) : stall;
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException _) {
                throw ScanThrottle.interrupted();
            }
        }
    }
}
