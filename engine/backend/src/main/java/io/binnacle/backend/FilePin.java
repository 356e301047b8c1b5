package io.binnacle.backend;

import io.binnacle.base.Check;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltSnapshot;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A reference-counted, committed state of the file, shared by all views between two commits. Buckets are looked up
 * once, at construction. Thread-safe.
 */
final class FilePin {
    private final Generation generation;
    private final BoltSnapshot snapshot;
    private final @Nullable BoltBucket[] buckets;
    private final long index;
    private final long term;
    /** Never incremented once it reaches 0. */
    private final AtomicInteger holds = new AtomicInteger(1);

    private FilePin(Generation generation, BoltSnapshot snapshot) {
        this.generation = generation;
        this.snapshot = snapshot;
        this.buckets = new @Nullable BoltBucket[Bucket.COUNT];
        for (Bucket bucket : Bucket.values()) buckets[bucket.slot()] = snapshot.bucket(bucket.bucketName());
        BoltBucket meta = bucket(Bucket.META);
        this.index = meta == null ? 0 : MetaKeys.number(meta.get(MetaKeys.CONSISTENT_INDEX));
        this.term = meta == null ? 0 : MetaKeys.number(meta.get(MetaKeys.TERM));
    }

    /** Pins the latest state of a generation. The caller must already have counted this pin as one of its users. */
    static FilePin newest(Generation generation) {
        BoltSnapshot snapshot = generation.file().snapshot();
        try {
            return new FilePin(generation, snapshot);
        } catch (BoltException unreadable) {
            snapshot.close();
            generation.leave();
            throw unreadable;
        }
    }

    boolean acquire() {
        int now = holds.get();
        while (now > 0) {
            int seen = holds.compareAndExchange(now, now + 1);
            if (seen == now) return true;
            now = seen;
        }
        return false;
    }

    void release() {
        int left = holds.decrementAndGet();
        Check.that(left >= 0, "file snapshot released more often than acquired");
        if (left > 0) return;
        snapshot.close();
        generation.leave();
    }

    BoltSnapshot snapshot() {
        return snapshot;
    }

    /** Returns null if the file has no such bucket. */
    @Nullable
    BoltBucket bucket(Bucket bucket) {
        return buckets[bucket.slot()];
    }

    /** Consistent index of this state. */
    long index() {
        return index;
    }

    /** Term of that entry. */
    long term() {
        return term;
    }

    /** The bytes in the file's live pages. Call only while this is the newest state. */
    long liveBytes() {
        return generation.file().liveBytes();
    }

    boolean isCold() {
        return generation.file().isCold();
    }

    boolean isDamaged() {
        return generation.file().damage() != null;
    }

    boolean isHeld() {
        return holds.get() > 0;
    }
}
