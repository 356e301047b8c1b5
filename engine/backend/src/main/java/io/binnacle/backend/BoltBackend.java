package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A backend stored in a bbolt file. Writes go to an active buffer, which is sealed between entries and handed to the
 * committer. A view consists of a capture of the active buffer, the sealed buffers and the file's latest committed
 * state.
 */
public final class BoltBackend implements Backend {

    private static final String SCRATCH_SUFFIX = ".tmp.new";
    private static final long LOCK_POLL_MILLIS = 50;
    private static final int LOCK_POLLS_UNTIL_WORD = 200; // 10 s
    private static final long CLOSE_SECONDS_MAX = 10;

    private final Disk disk;
    private final Path path;
    private final BackendConfig config;
    private final Clock clock;
    private final BufferQueue queue;
    private final Committer committer;
    private boolean closed;

    private BoltBackend(Disk disk, Path path, BackendConfig config, Clock clock, Generation generation) {
        this.disk = disk;
        this.path = path;
        this.config = config;
        this.clock = clock;
        try {
            this.queue = new BufferQueue(config, generation.pin());
        } catch (BoltException unreadable) {
            generation.leave(); // or the file would stay locked
            throw unreadable;
        }
        this.committer = new Committer(config, clock, queue, generation);
    }

    /**
     * Opens a database, or creates an empty one with etcd's buckets. Its contents are durable on return. Blocks while
     * another process holds the file lock.
     *
     * @param stillLocked called once after waiting 10 s for the lock
     * @throws BoltException if the file is not a database, a part read during open is corrupted, or the disk failed
     * @throws IOException if a new file cannot be created
     */
    public static BoltBackend open(Disk disk, Path path, BackendConfig config, Clock clock, Runnable stillLocked)
            throws IOException, InterruptedException {
        for (int polls = 1; ; polls++) { // unbounded, as in etcd: the supervisor can stop us
            try {
                return new BoltBackend(disk, path, config, clock, new Generation(openFile(disk, path, config)));
            } catch (BoltException e) {
                if (e.kind() != BoltException.Kind.LOCKED) throw e;
            }
            if (polls == LOCK_POLLS_UNTIL_WORD) stillLocked.run();
            Thread.sleep(LOCK_POLL_MILLIS);
        }
    }

    /**
     * Opens a received database for reading; it need not be durable yet. {@link #replace(Path, Backend, Object)} takes
     * ownership of it.
     *
     * @throws BoltException if the file is not a database, a part read during open is corrupted, or the file is already
     *     open elsewhere
     */
    public static BoltBackend openReceived(Disk disk, Path path, BackendConfig config, Clock clock) {
        return new BoltBackend(disk, path, config, clock, new Generation(openWithBuckets(disk, path, config)));
    }

    private static BoltFile openFile(Disk disk, Path path, BackendConfig config) throws IOException {
        if (!disk.exists(path)) create(disk, path, config);
        BoltFile file = openWithBuckets(disk, path, config);
        boolean durable = false;
        try {
            file.confirm();
            durable = true;
            return file;
        } finally {
            if (!durable) file.close();
        }
    }

    /**
     * Creates the database under a temporary name and renames it once complete, so a partial database is never visible.
     * Startup cleans up files with that name. The file lock keeps a second process from doing the same concurrently.
     */
    private static void create(Disk disk, Path path, BackendConfig config) throws IOException {
        Path scratch = path.resolveSibling(path.getFileName() + SCRATCH_SUFFIX);
        if (disk.exists(scratch)) removeScratch(disk, scratch);
        BoltFile file = openWithBuckets(disk, scratch, config);
        try (file) {
            if (disk.exists(path)) {
                disk.delete(scratch); // another process won the race
                return;
            }
            disk.rename(scratch, path);
            disk.syncDirectory(directory(path));
        }
    }

    /**
     * Removes a scratch file left by a crash, unless another process has it locked, in which case the subsequent open
     * hits that lock.
     */
    private static void removeScratch(Disk disk, Path scratch) throws IOException {
        try (DiskFile left = disk.open(scratch, Disk.Open.WRITE)) {
            if (left.tryLock(DiskFile.Lock.FLOCK_EXCLUSIVE)) disk.delete(scratch);
        } catch (NoSuchFileException e) {
            return; // just renamed by another process
        }
    }

    private static BoltFile openWithBuckets(Disk disk, Path path, BackendConfig config) {
        BoltOptions options = BoltOptions.defaults().withInitialMapBytes(config.initialMapBytes());
        BoltFile file = BoltFile.openToLoad(disk, path, options);
        boolean ready = false;
        try {
            createBuckets(file);
            ready = true;
            return file;
        } finally {
            if (!ready) file.close();
        }
    }

    private static void createBuckets(BoltFile file) {
        List<Bytes> missing = new ArrayList<>();
        try (BoltSnapshot state = file.snapshot()) {
            for (Bucket bucket : Bucket.values()) {
                if (bucket != Bucket.TEST && state.bucket(bucket.bucketName()) == null)
                    missing.add(bucket.bucketName());
            }
        }
        if (missing.isEmpty()) return;
        try (BoltWriter writer = file.begin()) {
            missing.forEach(writer::createBucket);
            writer.commit();
        }
    }

    @Override
    public void put(Bucket bucket, Bytes key, Bytes value) {
        queue.write(bucket, key, value, clock);
    }

    @Override
    public void putLazily(Bytes revisionKey, LazyValue value) {
        queue.write(revisionKey, value, clock);
    }

    @Override
    public void delete(Bucket bucket, Bytes key) {
        queue.write(bucket, key, OverlayMap.TOMBSTONE, clock);
    }

    @Override
    public void entryApplied(long index, long term) {
        queue.entryApplied(index, term, clock.nanoTime());
    }

    @Override
    public void maintained() {
        queue.maintained(clock.nanoTime());
    }

    @Override
    public long appliedIndex() {
        return queue.appliedIndex();
    }

    @Override
    public BackendView view() {
        return queue.view();
    }

    @Override
    public Checkpoint checkpoint() {
        return queue.checkpoint();
    }

    @Override
    public void replace(Path file) {
        standOn(file, null, null);
    }

    @Override
    public boolean replace(Path file, Backend opened, Object fileKey) {
        try {
            return standOn(file, (BoltBackend) opened, fileKey);
        } finally {
            opened.close();
        }
    }

    /**
     * Switches to the given file. Returns whether the already opened generation was reused, which it is not if the path
     * refers to a different file.
     */
    private boolean standOn(Path file, @Nullable BoltBackend opened, @Nullable Object fileKey) {
        boolean claimed = false;
        try {
            queue.claimWaiting();
            claimed = true;
            syncReceived(file);
            disk.rename(file, path);
            disk.syncDirectory(directory(path));
            // Check file identity after the rename: until then, another transfer of the same snapshot could replace the
            // file under the old name.
            Generation kept = opened != null && disk.fileKey(path).equals(fileKey)
                    ? opened.committer.generation().entered()
                    : null;
            // Windows has no file keys, so it may be the same file after all, and hold its lock.
            if (kept == null && opened != null) opened.close();
            Generation next = kept == null ? new Generation(openFile(disk, path, config)) : kept;
            Generation old = committer.generation();
            committer.generation(next);
            queue.restart(next.pin());
            old.leave();
            return kept != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "interrupted while waiting for a commit, before " + file + " could replace " + path, e);
        } finally {
            if (claimed) queue.idle();
        }
    }

    /**
     * The receiver has already synced the file, so a second sync is free, whereas renaming unsynced data could lose
     * everything.
     */
    private void syncReceived(Path file) throws IOException {
        try (DiskFile received = disk.open(file, Disk.Open.WRITE)) {
            received.sync();
        }
    }

    private static Path directory(Path path) {
        Path directory = path.getParent();
        if (directory == null) throw new IllegalStateException(path + " has no parent directory");
        return directory;
    }

    @Override
    public Agent committer() {
        return committer;
    }

    @Override
    public boolean full() {
        return queue.uncommittedBytes() >= config.sizes().uncommittedBytesMax();
    }

    @Override
    public void commitUpTo(long index) {
        queue.commitUpTo(index);
    }

    @Override
    public long sizeBytes() {
        return committer.generation().file().sizeBytes();
    }

    @Override
    public long sizeInUseBytes() {
        return committer.generation().file().sizeInUseBytes();
    }

    @Override
    public long unsummedBytes() {
        return committer.generation().file().unsummedBytes();
    }

    @Override
    public @Nullable BoltException damage() {
        return committer.generation().file().damage();
    }

    @Override
    public void load(BiConsumer<Bytes, Bytes> visitor) {
        if (uncommittedBytes() > 0) {
            Backend.super.load(visitor);
        } else {
            committer.generation().file().load(Bucket.KEY.bucketName(), visitor);
            queue.recount();
        }
    }

    @Override
    public long usedBytes() {
        return queue.usedBytes();
    }

    @Override
    public long uncommittedBytes() {
        return queue.uncommittedBytes();
    }

    @Override
    public long consistentIndex() {
        return queue.pin().index();
    }

    @Override
    public long consistentTerm() {
        return queue.pin().term();
    }

    @Override
    public long fileStates() {
        return queue.fileStates();
    }

    @Override
    public BackendCounts counts() {
        return committer.counts();
    }

    @Override
    public int openStates() {
        return committer.generation().pins();
    }

    @Override
    public int openCheckpoints() {
        return queue.openCheckpoints();
    }

    @Override
    public boolean defragmenting() {
        return committer.defragmenting();
    }

    @Override
    public DefragmentJob defragment() {
        return committer.defragment();
    }

    @Override
    public synchronized void close() {
        if (closed) return;
        closed = true;
        queue.end();
        CountDownLatch fileClosed = new CountDownLatch(1);
        queue.close(() -> {
            committer.endDefragmentation(DefragmentJob.State.FAILED);
            queue.pin().release();
            committer.generation().leave();
            fileClosed.countDown();
        });
        try {
            // If a commit takes longer (on a hung disk), it closes the file when it finishes.
            var unused = fileClosed.await(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
