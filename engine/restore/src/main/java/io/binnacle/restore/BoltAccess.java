package io.binnacle.restore;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.LongWork;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.io.Disk;
import io.binnacle.io.PageAccess;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Opens bolt files without mapping them, and turns their unchecked failures into ones that name the file. */
final class BoltAccess {
    /** Mapped pages would count as the process's memory. Small blocks, because a used file's pages are scattered. */
    static final Disk DISK = new SystemDisk(new PageAccess.Positional(1 << 20, 16 << 10));

    private static final long PROGRESS_BYTES = 64 << 10;

    /** Work on a file. */
    interface Work {
        void run() throws IOException;
    }

    /** Work on a file that has a result. */
    interface Query<T> {
        T get() throws IOException;
    }

    private BoltAccess() {}

    static BoltFile open(Path path, BoltOptions options) throws IOException {
        return get(path, () -> BoltFile.open(DISK, path, options));
    }

    /** Opens a file like {@link #open}, and tells how far the walk over its pages has come. */
    static BoltFile open(Path path, BoltOptions options, Consumer<String> notes) throws IOException {
        BoltFile file = get(path, () -> BoltFile.openToLoad(DISK, path, options));
        try {
            LongConsumer progress = pass(file, "opening the database", notes);
            run(
                    path,
                    () -> file.load(
                            Bucket.KEY.bucketName(), (key, value) -> progress.accept(key.length() + value.length())));
            return file;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Takes the size of each piece that a pass over a file has read, and reports on a long one. */
    static LongConsumer pass(BoltFile file, String doing, Consumer<String> notes) {
        LongWork work = new LongWork(System::nanoTime, text -> notes.accept("still " + doing + ": " + text));
        long[] doneBytes = {0};
        return bytes -> {
            boolean stepped = (doneBytes[0] + bytes) / PROGRESS_BYTES != doneBytes[0] / PROGRESS_BYTES;
            doneBytes[0] += bytes;
            if (stepped) work.reached(doneBytes[0], file.sizeBytes());
        };
    }

    static <T> T get(Path path, Query<T> query) throws IOException {
        try {
            return query.get();
        } catch (BoltException e) {
            String message = "database " + path + ": " + e.getMessage();
            throw switch (e.kind()) {
                case LOCKED, DISK_FAILED, CLOSED -> new IOException(message, e);
                case INVALID_DATABASE, VERSION_MISMATCH, CHECKSUM_ERROR, CORRUPT_PAGE, TRUNCATED ->
                    new MalformedDatabase(message, e);
            };
        } catch (ProtoFormatException e) {
            throw new MalformedDatabase("database " + path + " holds a malformed record: " + e.getMessage(), e);
        }
    }

    static void run(Path path, Work work) throws IOException {
        get(path, () -> {
            work.run();
            return path;
        });
    }

    /** A bucket that every etcd database has. */
    static BoltBucket bucket(BoltSnapshot state, Bucket bucket) throws IOException {
        BoltBucket found = state.bucket(bucket.bucketName());
        if (found != null) return found;
        throw new MalformedDatabase(
                "not an etcd database: it has no bucket " + bucket.bucketName().toUtf8());
    }

    /** A counter, or 0 if it is absent. */
    static long number(BoltBucket bucket, Bytes key) throws IOException {
        Bytes value = bucket.get(key);
        if (value == null || value.length() == Long.BYTES) return MetaKeys.number(value);
        throw new MalformedDatabase("the database holds a malformed " + key.toUtf8() + ": " + value);
    }

    /** The main revision of a record's key. */
    static long revision(Bytes key) throws IOException {
        if (!RevisionKey.is(key)) throw new MalformedDatabase("the database holds a malformed revision: " + key);
        return RevisionKey.main(key);
    }
}
