package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The writes of a number of complete entries that are not yet in the file. New revisions go to the run; everything else
 * goes to its bucket's overlay, which takes precedence over the run. Written by the apply thread until sealed, and
 * immutable afterwards.
 */
final class WriteBuffer {

    /**
     * Overhead per buffered write in addition to key and value: slots, two object headers and a share of the tree
     * nodes.
     */
    static final int WRITE_COST_BYTES = 64;

    private static final int BUCKETS = Bucket.COUNT;

    private final RevisionRun run = new RevisionRun();
    private final @Nullable OverlayMap[] overlays = new @Nullable OverlayMap[BUCKETS];
    private final List<Checkpoint> checkpoints = new ArrayList<>();
    private @Nullable Layer captured;
    private long bytes;
    private int writes;
    private boolean lazy;
    private long lastIndex;
    private long lastTerm;
    private long dirtySinceNanos;

    /** Creates a buffer that starts after the given entry. */
    WriteBuffer(long lastIndex, long lastTerm) {
        this.lastIndex = lastIndex;
        this.lastTerm = lastTerm;
    }

    /** Sets a key, or deletes it if the value is {@link OverlayMap#TOMBSTONE}. Returns the cost in bytes. */
    long write(Bucket bucket, Bytes key, Bytes value) {
        Check.that(!key.isEmpty(), "an empty key cannot be stored");
        OverlayMap overlay = overlays[bucket.slot()];
        if (bucket == Bucket.KEY && !OverlayMap.isTombstone(value) && fitsRun(key)) {
            run.append(key, value);
        } else {
            if (overlay == null) {
                overlay = new OverlayMap();
                overlays[bucket.slot()] = overlay;
            }
            overlay.put(key, value);
        }
        return wrote(key, value.length());
    }

    /** Sets a key of {@link Bucket#KEY}. It costs as much as any other, since the cost counts towards the quota. */
    long write(Bytes key, LazyValue value) {
        if (!fitsRun(key)) return write(Bucket.KEY, key, value.bytes());
        run.append(key, value);
        lazy = true;
        return wrote(key, value.length());
    }

    private boolean fitsRun(Bytes key) {
        OverlayMap overlay = overlays[Bucket.KEY.slot()];
        return run.accepts(key) && (overlay == null || overlay.get(key) == null);
    }

    private long wrote(Bytes key, int valueLength) {
        captured = null;
        writes++;
        long cost = key.length() + valueLength + (long) WRITE_COST_BYTES;
        bytes += cost;
        return cost;
    }

    void entryEnded(long index, long term) {
        lastIndex = index;
        lastTerm = term;
    }

    /** Captures the current contents as a view layer. Returns the same object until the next write. */
    Layer capture() {
        Layer layer = captured;
        if (layer == null) {
            OverlayMap.@Nullable Node[] roots = new OverlayMap.@Nullable Node[BUCKETS];
            for (int at = 0; at < BUCKETS; at++) {
                OverlayMap overlay = overlays[at];
                if (overlay != null) roots[at] = overlay.capture();
            }
            layer = new Layer(run.capture(), roots);
            captured = layer;
        }
        return layer;
    }

    boolean isEmpty() {
        return writes == 0;
    }

    /** Whether the run has a {@link LazyValue}. */
    boolean isLazy() {
        return lazy;
    }

    int writes() {
        return writes;
    }

    long bytes() {
        return bytes;
    }

    long lastIndex() {
        return lastIndex;
    }

    long lastTerm() {
        return lastTerm;
    }

    long dirtySinceNanos() {
        return dirtySinceNanos;
    }

    void dirtySinceNanos(long now) {
        dirtySinceNanos = now;
    }

    /** The checkpoints to settle once this buffer is committed, before any later buffer is. */
    List<Checkpoint> checkpoints() {
        return checkpoints;
    }

    /** A captured buffer. Immutable. */
    static final class Layer {
        private final RevisionRun.Captured run;
        private final OverlayMap.@Nullable Node[] roots;

        private Layer(RevisionRun.Captured run, OverlayMap.@Nullable Node[] roots) {
            this.run = run;
            this.roots = roots;
        }

        /** Returns the value, {@link OverlayMap#TOMBSTONE}, or null if this layer has no entry for the key. */
        @Nullable
        Bytes find(Bucket bucket, Bytes key) {
            Bytes overlaid = OverlayMap.find(roots[bucket.slot()], key);
            return overlaid != null || bucket != Bucket.KEY ? overlaid : run.find(key);
        }

        /** The same lookup for a non-tombstone revision in bucket {@link Bucket#KEY}. */
        @Nullable
        Bytes findRevision(long main, long sub) {
            OverlayMap.Node root = roots[Bucket.KEY.slot()];
            Bytes overlaid = root == null ? null : OverlayMap.find(root, RevisionKey.put(main, sub));
            return overlaid != null ? overlaid : run.findPut(main, sub);
        }

        /** Adds the sources for a bucket, highest precedence first. */
        void sources(Bucket bucket, Bytes from, List<PairSource> into) {
            OverlayMap.Node root = roots[bucket.slot()];
            if (root != null) into.add(new PairSource.OfOverlay(root, from));
            if (bucket == Bucket.KEY && run.count() > 0) into.add(new PairSource.OfRun(run, from));
        }

        /** The writes of the run, all of which come before those of the overlays. */
        RevisionRun.Captured run() {
            return run;
        }

        /** The overlay of a bucket, null if it has none. */
        OverlayMap.@Nullable Node overlay(Bucket bucket) {
            return roots[bucket.slot()];
        }
    }
}
