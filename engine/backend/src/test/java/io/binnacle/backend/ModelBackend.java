package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltException;
import io.binnacle.io.Agent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A naive reference model of the real backend: sorted maps, fully copied for each view. There is no file, and an entry
 * is durable as soon as it ends. Used to test code built on a backend and to check the real backend against.
 * Thread-safe: all methods take the same lock.
 */
public final class ModelBackend implements Backend {
    private record Write(Bucket bucket, Bytes key, @Nullable Bytes value) {}

    private final BackendCounts counts = BackendCounts.none();
    private final LongAdder reads = new LongAdder();
    private final Map<Bucket, NavigableMap<Bytes, Bytes>> durable = new EnumMap<>(Bucket.class);
    private final List<Write> sinceLastEntry = new ArrayList<>();
    private long appliedIndex;
    private long appliedTerm;
    private boolean closed;

    public ModelBackend() {
        for (Bucket bucket : Bucket.values()) durable.put(bucket, new TreeMap<>());
    }

    /** Forgets the writes of an entry that has not ended, as a power loss would. */
    public synchronized void crash() {
        sinceLastEntry.clear();
    }

    @Override
    public synchronized void put(Bucket bucket, Bytes key, Bytes value) {
        Check.that(!key.isEmpty() && key.length() <= KEY_BYTES_MAX, "a key of %d bytes cannot be stored", key.length());
        write(new Write(bucket, key, value));
    }

    @Override
    public void putLazily(Bytes revisionKey, LazyValue value) {
        put(Bucket.KEY, revisionKey, value.bytes());
    }

    @Override
    public synchronized void delete(Bucket bucket, Bytes key) {
        write(new Write(bucket, key, null));
    }

    private void write(Write write) {
        Check.that(!closed, "write to a closed backend");
        sinceLastEntry.add(write);
    }

    private void applyWrites(Map<Bucket, NavigableMap<Bytes, Bytes>> buckets) {
        for (Write write : sinceLastEntry) {
            Check.present(buckets.get(write.bucket())).compute(write.key(), (key, old) -> write.value());
        }
    }

    @Override
    public synchronized void entryApplied(long index, long term) {
        Check.that(index >= appliedIndex, "entry %d ends after entry %d", index, appliedIndex);
        appliedIndex = index;
        appliedTerm = term;
        applyWrites(durable);
        sinceLastEntry.clear();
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
        Map<Bucket, NavigableMap<Bytes, Bytes>> copy = new EnumMap<>(durable);
        copy.replaceAll((bucket, pairs) -> new TreeMap<>(pairs));
        applyWrites(copy);
        return new ModelView(copy, reads);
    }

    /** The number of pairs that its views have visited in scans or read by revision. */
    public long reads() {
        return reads.sum();
    }

    @Override
    public Checkpoint checkpoint() {
        throw noFile();
    }

    @Override
    public void replace(Path file) {
        throw noFile();
    }

    @Override
    public boolean replace(Path file, Backend opened, Object fileKey) {
        throw noFile();
    }

    @Override
    public Agent committer() {
        throw noFile();
    }

    @Override
    public void commitUpTo(long index) {
        throw noFile();
    }

    @Override
    public DefragmentJob defragment() {
        throw noFile();
    }

    private static UnsupportedOperationException noFile() {
        return new UnsupportedOperationException("the model has no file");
    }

    @Override
    public boolean full() {
        return false;
    }

    /** The size of the pairs alone. */
    @Override
    public synchronized long sizeBytes() {
        return durable.values().stream()
                .flatMap(pairs -> pairs.entrySet().stream())
                .mapToLong(pair -> pair.getKey().length() + pair.getValue().length())
                .sum();
    }

    @Override
    public long sizeInUseBytes() {
        return sizeBytes();
    }

    @Override
    public long usedBytes() {
        return sizeBytes();
    }

    @Override
    public long uncommittedBytes() {
        return 0;
    }

    @Override
    public long consistentIndex() {
        return appliedIndex();
    }

    @Override
    public synchronized long consistentTerm() {
        return appliedTerm;
    }

    @Override
    public BackendCounts counts() {
        return counts;
    }

    @Override
    public long fileStates() {
        return 0;
    }

    @Override
    public long unsummedBytes() {
        return 0;
    }

    @Override
    public @Nullable BoltException damage() {
        return null;
    }

    @Override
    public int openStates() {
        return 1;
    }

    @Override
    public int openCheckpoints() {
        return 0;
    }

    @Override
    public boolean defragmenting() {
        return false;
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
