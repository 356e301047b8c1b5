package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A view of the real backend: captured buffers, newest first, over a pinned state of the file. */
final class LayeredView implements BackendView {
    private final WriteBuffer.Layer[] layers;
    private final FilePin pin;

    /** Takes ownership of the array and of one reference to the pin. */
    LayeredView(WriteBuffer.Layer[] layers, FilePin pin) {
        this.layers = layers;
        this.pin = pin;
    }

    @Override
    public boolean acquire() {
        return pin.acquire();
    }

    @Override
    public void release() {
        pin.release();
    }

    @Override
    public @Nullable Bytes get(Bucket bucket, Bytes key) {
        checkHeld();
        for (WriteBuffer.Layer layer : layers) {
            Bytes found = layer.find(bucket, key);
            if (found != null) return OverlayMap.isTombstone(found) ? null : found;
        }
        BoltBucket file = pin.bucket(bucket);
        return file == null ? null : file.get(key);
    }

    @Override
    public void scan(Bucket bucket, Bytes from, @Nullable Bytes to, ScanVisitor visitor) {
        merge(bucket, from, to, BoltBucket::scan, visitor);
    }

    @Override
    public void pass(Bucket bucket, Bytes from, @Nullable Bytes to, ScanVisitor visitor) {
        merge(bucket, from, to, BoltBucket::pass, visitor);
    }

    private void merge(
            Bucket bucket,
            Bytes from,
            @Nullable Bytes to,
            Function<BoltBucket, BoltCursor> opening,
            ScanVisitor visitor) {
        checkHeld();
        List<PairSource> sources = new ArrayList<>();
        for (WriteBuffer.Layer layer : layers) layer.sources(bucket, from, sources);
        BoltBucket file = pin.bucket(bucket);
        BoltCursor cursor = file == null ? null : opening.apply(file);
        if (cursor != null) sources.add(new PairSource.OfFile(cursor, from));
        new MergedScan(sources).run(to, visitor);
        if (cursor != null) cursor.finish();
    }

    @Override
    public boolean isCold() {
        return pin.isCold() || pin.isDamaged();
    }

    @Override
    public boolean isCached(long main, long sub) {
        checkHeld();
        for (WriteBuffer.Layer layer : layers) {
            if (layer.findRevision(main, sub) != null) return true;
        }
        BoltBucket file = pin.bucket(Bucket.KEY);
        return file == null || (!pin.isDamaged() && file.isCached(RevisionKey.put(main, sub)));
    }

    @Override
    public RevisionReader revisions() {
        checkHeld();
        BoltBucket file = pin.bucket(Bucket.KEY);
        return new Revisions(file == null ? null : file.cursor());
    }

    private void checkHeld() {
        Check.that(pin.isHeld(), "read from a released view");
    }

    /** Checks the buffers, then the cursor's current and next positions, and only then seeks. */
    private final class Revisions implements RevisionReader {
        private final @Nullable BoltCursor cursor;

        /** In a cold file, a wrong guess could cost a read from the disk. */
        private final boolean triesNext = !pin.isCold();

        private boolean placed;

        Revisions(@Nullable BoltCursor cursor) {
            this.cursor = cursor;
        }

        @Override
        public @Nullable Bytes value(long main, long sub) {
            for (WriteBuffer.Layer layer : layers) {
                Bytes found = layer.findRevision(main, sub);
                if (found != null) return OverlayMap.isTombstone(found) ? null : found;
            }
            if (cursor == null) return null;
            Bytes key = RevisionKey.put(main, sub);
            if (placed && triesNext && cursor.compareKey(key) < 0) {
                placed = cursor.next();
                if (placed && cursor.compareKey(key) == 0) return cursor.value();
            }
            placed = cursor.seek(key);
            return placed && cursor.compareKey(key) == 0 ? cursor.value() : underDamagedKey(cursor, main, sub);
        }

        /** See {@link RevisionKey#indexedSub}. */
        private @Nullable Bytes underDamagedKey(BoltCursor file, long main, long sub) {
            for (placed = file.seek(RevisionKey.put(main, Integer.MAX_VALUE + 1L)); placed; placed = file.next()) {
                Bytes key = file.key();
                if (key.length() != RevisionKey.BYTES || RevisionKey.main(key) != main) break;
                if (RevisionKey.indexedSub(key) == sub) return file.value();
            }
            return null;
        }
    }
}
