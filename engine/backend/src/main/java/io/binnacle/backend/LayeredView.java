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
    public RevisionReader revisions() {
        checkHeld();
        BoltBucket file = pin.bucket(Bucket.KEY);
        return new Revisions(file == null ? null : file.cursor());
    }

    private void checkHeld() {
        Check.that(pin.isHeld(), "read from a released view");
    }

    /** Looks in the buffers, and then in the file. */
    private final class Revisions implements RevisionReader {
        private final @Nullable BoltCursor cursor;

        Revisions(@Nullable BoltCursor cursor) {
            this.cursor = cursor;
        }

        @Override
        public @Nullable Bytes value(long main, long sub) {
            Bytes found = buffered(main, sub);
            if (found != null) return OverlayMap.isTombstone(found) ? null : found;
            if (cursor == null) return null;
            Bytes key = RevisionKey.put(main, sub);
            return cursor.seek(key) && cursor.compareKey(key) == 0
                    ? cursor.value()
                    : underDamagedKey(cursor, main, sub);
        }

        @Override
        public boolean isCached(long main, long sub) {
            checkHeld();
            return cursor == null
                    || buffered(main, sub) != null
                    || (!pin.isDamaged() && cursor.isCached(RevisionKey.put(main, sub)));
        }

        private @Nullable Bytes buffered(long main, long sub) {
            for (WriteBuffer.Layer layer : layers) {
                Bytes found = layer.findRevision(main, sub);
                if (found != null) return found;
            }
            return null;
        }

        /** See {@link RevisionKey#indexedSub}. */
        private @Nullable Bytes underDamagedKey(BoltCursor file, long main, long sub) {
            Bytes first = RevisionKey.put(main, Integer.MAX_VALUE + 1L);
            for (boolean more = file.seek(first); more; more = file.next()) {
                Bytes key = file.key();
                if (key.length() != RevisionKey.BYTES || RevisionKey.main(key) != main) break;
                if (RevisionKey.indexedSub(key) == sub) return file.value();
            }
            return null;
        }
    }
}
