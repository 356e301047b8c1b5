package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A view of the model, backed by a private copy. Checks reference counts strictly, so that tests catch a reader that
 * has not acquired it.
 */
final class ModelView implements BackendView {
    private final Map<Bucket, NavigableMap<Bytes, Bytes>> buckets;
    private final LongAdder reads;
    private final AtomicInteger holds = new AtomicInteger(1);

    ModelView(Map<Bucket, NavigableMap<Bytes, Bytes>> buckets, LongAdder reads) {
        this.reads = reads;
        this.buckets = buckets;
    }

    @Override
    public boolean acquire() {
        return holds.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    @Override
    public void release() {
        Check.that(holds.getAndDecrement() > 0, "a view released more often than acquired");
    }

    @Override
    public @Nullable Bytes get(Bucket bucket, Bytes key) {
        return pairs(bucket).get(key);
    }

    @Override
    public void scan(Bucket bucket, Bytes from, @Nullable Bytes to, ScanVisitor visitor) {
        for (Map.Entry<Bytes, Bytes> pair : pairs(bucket).tailMap(from).entrySet()) {
            if (to != null && pair.getKey().compareTo(to) >= 0) return;
            reads.increment();
            if (!visitor.accept(pair.getKey(), pair.getValue())) return;
        }
    }

    @Override
    public void pass(Bucket bucket, Bytes from, @Nullable Bytes to, ScanVisitor visitor) {
        scan(bucket, from, to, visitor);
    }

    @Override
    public RevisionReader revisions() {
        return new RevisionReader() {
            @Override
            public @Nullable Bytes value(long main, long sub) {
                reads.increment();
                return get(Bucket.KEY, RevisionKey.put(main, sub));
            }

            @Override
            public boolean isCached(long main, long sub) {
                return true;
            }
        };
    }

    private NavigableMap<Bytes, Bytes> pairs(Bucket bucket) {
        Check.that(holds.get() > 0, "read from a released view");
        return Check.present(buckets.get(bucket));
    }

    @Override
    public boolean isCold() {
        return false;
    }
}
