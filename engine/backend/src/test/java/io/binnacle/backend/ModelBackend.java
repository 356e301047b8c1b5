package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A naive reference model of the real backend: sorted maps, fully copied for each view, plus a list of writes that are
 * not yet durable. There is no file; {@link #crash()} returns the state that would survive a power loss. Used to test
 * code built on a backend and to check the real backend against. Thread-safe: all methods take the same lock.
 */
public final class ModelBackend implements Backend {

    private final BackendCounts counts = BackendCounts.none();

    /**
     * Overhead per buffered write in addition to key and value, so that limits are comparable with the real backend.
     */
    static final int WRITE_COST_BYTES = WriteBuffer.WRITE_COST_BYTES;

    private static final long NOMINAL_PAGE_BYTES = 4096;

    private sealed interface Pending {}

    private record Write(Bucket bucket, Bytes key, @Nullable Bytes value) implements Pending {
        long costBytes() {
            return key.length() + (value == null ? 0 : value.length()) + (long) WRITE_COST_BYTES;
        }
    }

    private record EntryEnd(long index, long term) implements Pending {}

    private record Reached(ModelCheckpoint checkpoint) implements Pending {}

    private final long uncommittedBytesMax;
    private final ModelContents live;
    private final ModelContents durable;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final Map<Path, ModelContents> files = new HashMap<>();
    private final LongAdder scanned = new LongAdder();
    private long uncommittedBytes;
    private long appliedIndex;
    private long appliedTerm;
    private boolean entryOpen; // written since the last entry ended
    private boolean closed;

    /** Creates an empty store that allows 64 MiB of uncommitted data. */
    public ModelBackend() {
        this(64L << 20);
    }

    /** Creates an empty store with the given limit on uncommitted bytes. */
    public ModelBackend(long uncommittedBytesMax) {
        this(uncommittedBytesMax, new ModelContents());
    }

    private ModelBackend(long uncommittedBytesMax, ModelContents durable) {
        this.uncommittedBytesMax = uncommittedBytesMax;
        this.durable = durable;
        this.live = durable.copy();
        this.appliedIndex = durable.consistentIndex();
        this.appliedTerm = durable.consistentTerm();
    }

    /** Returns the store as it would be after a power loss at this point: committed data only. */
    public synchronized ModelBackend crash() {
        return new ModelBackend(uncommittedBytesMax, durable.copy());
    }

    /** Makes the committed contents of {@code source} available to {@link #replace} under the given path. */
    public synchronized void file(Path path, ModelBackend source) {
        files.put(path, source.crash().durable);
    }

    @Override
    public synchronized void put(Bucket bucket, Bytes key, Bytes value) {
        Check.that(!key.isEmpty() && key.length() <= KEY_BYTES_MAX, "a key of %d bytes cannot be stored", key.length());
        write(new Write(bucket, key, value));
    }

    @Override
    public synchronized void delete(Bucket bucket, Bytes key) {
        write(new Write(bucket, key, null));
    }

    private void write(Write write) {
        Check.that(!closed, "write to a closed backend");
        live.apply(write.bucket(), write.key(), write.value());
        pending.add(write);
        uncommittedBytes += write.costBytes();
        entryOpen = true;
    }

    @Override
    public synchronized void entryApplied(long index, long term) {
        Check.that(index >= appliedIndex, "entry %d ends after entry %d", index, appliedIndex);
        appliedIndex = index;
        appliedTerm = term;
        entryOpen = false;
        pending.add(new EntryEnd(index, term));
    }

    @Override
    public synchronized void maintained() {
        entryApplied(appliedIndex, appliedTerm);
    }

    @Override
    public synchronized long appliedIndex() {
        return appliedIndex;
    }

    @Override
    public synchronized BackendView view() {
        return new ModelView(live.copy(), scanned);
    }

    /** The number of pairs that scans of its views have visited. */
    public long scanned() {
        return scanned.sum();
    }

    @Override
    public synchronized Checkpoint checkpoint() {
        Check.that(!entryOpen, "checkpoint requested in the middle of an entry");
        ModelCheckpoint checkpoint = new ModelCheckpoint(appliedIndex, appliedTerm);
        pending.add(new Reached(checkpoint));
        return checkpoint;
    }

    @Override
    public synchronized void replace(Path file) {
        ModelContents received = files.get(file);
        if (received == null) throw new IllegalArgumentException("no file was given for " + file);
        dropPending();
        live.assign(received);
        durable.assign(received);
        appliedIndex = durable.consistentIndex();
        appliedTerm = durable.consistentTerm();
        entryOpen = false;
    }

    private void dropPending() {
        for (Pending next : pending) {
            if (next instanceof Reached(ModelCheckpoint checkpoint)) checkpoint.fail();
        }
        pending.clear();
        uncommittedBytes = 0;
    }

    @Override
    public Agent committer() {
        return new Agent() {
            @Override
            public String name() {
                return "committer";
            }

            @Override
            public int doWork() {
                return commit(Integer.MAX_VALUE);
            }
        };
    }

    /**
     * Commits at most the given number of entries, in order; the agent commits all.
     *
     * @return how many were committed
     */
    public synchronized int commit(int entriesMax) {
        Deque<Write> entry = new ArrayDeque<>();
        int entries = 0;
        while (isReady(entries < entriesMax)) {
            switch (pending.remove()) {
                case Write write -> entry.add(write);
                case EntryEnd(long index, long term) -> {
                    entry.forEach(write -> durable.apply(write.bucket(), write.key(), write.value()));
                    entry.forEach(write -> uncommittedBytes -= write.costBytes());
                    entry.clear();
                    durable.consistent(index, term);
                    live.consistent(index, term);
                    entries++;
                }
                case Reached(ModelCheckpoint checkpoint) -> checkpoint.ready(durable.copy());
            }
        }
        Check.that(entry.isEmpty(), "half an entry was committed");
        return entries;
    }

    /**
     * Whether the next pending item is a checkpoint that has been reached, or part of a complete entry that may be
     * committed.
     */
    private boolean isReady(boolean anotherEntry) {
        Pending next = pending.peek();
        if (next == null) return false;
        return next instanceof Reached || (anotherEntry && (next instanceof EntryEnd || holdsWholeEntry()));
    }

    private boolean holdsWholeEntry() {
        return pending.stream().anyMatch(EntryEnd.class::isInstance);
    }

    @Override
    public void commitUpTo(long index) {
        throw new UnsupportedOperationException("the model has no log");
    }

    @Override
    public synchronized boolean full() {
        return uncommittedBytes >= uncommittedBytesMax;
    }

    /** The size of the pairs alone, in whole pages. */
    @Override
    public synchronized long sizeBytes() {
        return (4 + durable.bytes() / NOMINAL_PAGE_BYTES) * NOMINAL_PAGE_BYTES;
    }

    @Override
    public synchronized long sizeInUseBytes() {
        return sizeBytes();
    }

    @Override
    public synchronized long usedBytes() {
        return sizeBytes() + uncommittedBytes;
    }

    @Override
    public synchronized long uncommittedBytes() {
        return uncommittedBytes;
    }

    @Override
    public synchronized long consistentIndex() {
        return durable.consistentIndex();
    }

    @Override
    public synchronized long consistentTerm() {
        return durable.consistentTerm();
    }

    @Override
    public BackendCounts counts() {
        return counts;
    }

    /** There is no space to reclaim, so a defragmentation job is already done when it is returned. */
    @Override
    public DefragmentJob defragment() {
        return new ModelDefragmentJob(sizeBytes());
    }

    @Override
    public synchronized void close() {
        closed = true;
        dropPending();
    }
}
