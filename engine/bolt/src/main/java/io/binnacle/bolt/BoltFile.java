package io.binnacle.bolt;

import static io.binnacle.bolt.BoltException.Kind.CLOSED;
import static io.binnacle.bolt.BoltException.Kind.CORRUPT_PAGE;
import static io.binnacle.bolt.BoltException.Kind.LOCKED;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.GradualShrink;
import io.binnacle.io.PageSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An open bbolt file. {@link #snapshot()} and the statistics are thread-safe; {@link #begin()}, the writer it returns,
 * {@link #shrink} and {@link #close()} must be used by one thread at a time.
 *
 * <p>Any failure during a commit is unrecoverable: the in-memory state may no longer match the file, and the kernel may
 * have dropped data that was being synced. All later operations fail with the original cause.
 */
public final class BoltFile implements AutoCloseable {

    private final BoltOptions options;
    private final DiskFile file;
    private final PageSource source;
    private final Pages pages;
    private final Freelist freelist = new Freelist();
    private final FileGrowth growth;
    private @Nullable PageSink sink;
    private final AtomicBoolean writing = new AtomicBoolean();
    /** Superseded snapshots that may still be pinned, oldest first. Owned by the writer. */
    private final List<BoltSnapshot> older = new ArrayList<>();
    /** The number of live snapshots. A closed file's resources are released when it reaches 0. */
    private final AtomicInteger snapshots = new AtomicInteger(1);

    private volatile BoltSnapshot newest;
    private volatile long fileBytes;
    private volatile long freePages;
    /** Free pages, plus pages reachable only from older snapshots. */
    private volatile long deadPages;

    private final AtomicLong unsummedPages = new AtomicLong();
    private volatile @Nullable BoltException failure;
    private volatile boolean closed;
    /** Whether the newest meta page is known to be durable. Owned by the writer. */
    private boolean confirmed;

    /** Whether {@link #freelist} is filled. Set under the monitor, before the first write transaction. */
    private volatile boolean freePagesFound;

    private BoltFile(BoltOptions options, DiskFile file, PageSource source, FileOpening.Found found) {
        this.options = options;
        this.file = file;
        this.source = source;
        this.pages = new Pages(source, found.newest().pageSize());
        this.fileBytes = found.fileBytes();
        this.growth = new FileGrowth(found.fileBytes(), options.initialMapBytes());
        this.newest = new BoltSnapshot(this, pages, found.newest());
        pages.reserve(found.newest().hwm());
    }

    /**
     * Opens or creates a file.
     *
     * @throws BoltException if it is not a bbolt file, is corrupt in a part read on open, or is locked, or if the disk
     *     failed
     */
    public static BoltFile open(Disk disk, Path path, BoltOptions options) {
        return open(disk, path, options, true);
    }

    /**
     * Opens or creates a file without walking it for its free pages. {@link #load} finds them on its way, or else the
     * first write transaction does. Until then they count as used, and corruption goes unnoticed.
     */
    public static BoltFile openToLoad(Disk disk, Path path, BoltOptions options) {
        return open(disk, path, options, options.freelistSync());
    }

    private static BoltFile open(Disk disk, Path path, BoltOptions options, boolean walks) {
        DiskFile file = null;
        PageSource source = null;
        BoltFile opened = null;
        try {
            boolean existed = disk.exists(path);
            file = disk.open(path, options.readOnly() ? Disk.Open.READ : Disk.Open.CREATE_OR_OPEN);
            if (!file.tryLock(options.readOnly() ? DiskFile.Lock.FLOCK_SHARED : DiskFile.Lock.FLOCK_EXCLUSIVE)) {
                throw new BoltException(LOCKED, path + " is locked by another process", null);
            }
            FileOpening.Found found = new FileOpening(file, options).find();
            Path directory = path.getParent();
            if (!existed && directory != null) disk.syncDirectory(directory);
            source = file.pages();
            source.committedLength(Math.min(
                    found.fileBytes(), found.newest().hwm() * found.newest().pageSize()));
            BoltFile bolt = new BoltFile(options, file, source, found);
            bolt.start(walks);
            opened = bolt;
            return bolt;
        } catch (IOException e) {
            throw BoltException.disk("open " + path, e);
        } finally {
            if (opened == null) closeQuietly(source, file);
        }
    }

    /**
     * Makes the state found on open durable. If a process died mid-commit, its meta page may exist only in the page
     * cache, while the one on disk refers to pages that are already considered free. A sync alone is not enough, since
     * a failed sync leaves the page marked clean. The first commit also does this, but a caller that discards log
     * entries based on the file's contents must not wait for that.
     */
    public void confirm() {
        checkUsable();
        if (confirmed) return;
        try {
            FileOpening.writeAgain(file, newest.meta());
            if (!options.noSync()) file.datasync();
        } catch (IOException e) {
            throw fail(e);
        }
        confirmed = true;
    }

    /** Pins the newest committed state. */
    public BoltSnapshot snapshot() {
        checkUsable();
        while (true) { // terminates: a snapshot is released only after a newer one is published
            BoltSnapshot now = newest;
            if (now.acquire()) return now;
            checkUsable();
        }
    }

    /**
     * Starts the write transaction.
     *
     * @throws IllegalStateException if one is already open or the file is read-only
     */
    public BoltWriter begin() {
        return begin(newest.pinned(true));
    }

    /**
     * Like {@link #begin()}, but reuses the pages that the last commit freed even while its state is pinned. bbolt
     * holds them back, although that state cannot reach them. For a caller that always pins the newest state.
     */
    public BoltWriter beginBesideReaders() {
        return begin(false);
    }

    private BoltWriter begin(boolean holdLastFreed) {
        checkUsable();
        if (options.readOnly()) throw new IllegalStateException("opened for reading only");
        if (!freePagesFound) findFreePages(new TreeWalk(pages, newest.meta().hwm()));
        if (!writing.compareAndSet(false, true)) throw new IllegalStateException("a write transaction is open");
        older.removeIf(snapshot -> !snapshot.pinned(false));
        List<BoltSnapshot> readers = new ArrayList<>(older);
        if (holdLastFreed) readers.add(newest);
        freelist.release(readers.stream().mapToLong(BoltSnapshot::txid).toArray());
        return new BoltWriter(this, pages, freelist, newest.meta());
    }

    /** How many commits the oldest open snapshot is behind. Call only on the writer's thread. */
    public long readerLag() {
        for (BoltSnapshot snapshot : older) {
            if (snapshot.pinned(false)) return newest.txid() - snapshot.txid();
        }
        return 0;
    }

    /** Logical size: all pages below the high-water mark, free ones included. */
    public long sizeBytes() {
        return newest.lengthBytes();
    }

    /** {@link #sizeBytes()} without the pages that were free after the last commit. */
    public long sizeInUseBytes() {
        return sizeBytes() - freePages * pages.pageSize;
    }

    /** {@link #sizeBytes()} minus the pages unreachable from the last commit, whether free or pending. */
    public long liveBytes() {
        return sizeBytes() - deadPages * pages.pageSize;
    }

    /**
     * Reads all pairs of a bucket in order, and finds the file's free pages in the same pass. The visitor must not
     * keep a key or value, and may throw to end the pass. Later reads are taken to be random. Thread-safe.
     */
    public void load(Bytes bucket, BiConsumer<Bytes, Bytes> visitor) {
        try (BoltSnapshot state = snapshot()) {
            TreeWalk walk = new TreeWalk(pages, state.meta().hwm());
            BoltBucket found = state.bucket(bucket);
            if (found != null) walk.visitPairs(found, visitor);
            findFreePages(walk);
        }
        pages.scattered();
    }

    /** The part of {@link #liveBytes()} that has no checksum; 0 until the free pages are found. */
    public long unsummedBytes() {
        return unsummedPages.get() * pages.pageSize;
    }

    /** The damaged page that a reader has met last, unless a whole {@link Scrub} has found none since. Thread-safe. */
    public @Nullable BoltException damage() {
        return pages.damage();
    }

    /** Begins a pass for {@link BoltWriter#scrub}. */
    public Scrub scrub() {
        return new Scrub(pages);
    }

    /** Whether some page was lately found not to be in memory. Thread-safe. */
    public boolean isCold() {
        return source.isCold();
    }

    /** Length of the file itself. */
    public long fileBytes() {
        return fileBytes;
    }

    /** Bytes per page. */
    public int pageSize() {
        return pages.pageSize;
    }

    /** The last committed transaction. */
    public long txid() {
        return newest.txid();
    }

    /** Checks every page of a snapshot as {@code bbolt check} does. Returns an empty list if it is consistent. */
    public List<String> check(BoltSnapshot snapshot) {
        return check(snapshot, unused -> {});
    }

    /** The same, telling the size of each page that is done. */
    public List<String> check(BoltSnapshot snapshot, LongConsumer progress) {
        checkUsable();
        return new FileCheck(snapshot, progress).findings();
    }

    /**
     * Truncates the part of the file that no meta page or pinned snapshot references. Call only between write
     * transactions.
     *
     * @param bytesMax the maximum amount to truncate; see {@link GradualShrink}
     * @return the bytes returned to the file system; less than {@code bytesMax} if no more can be freed
     */
    public long shrink(long bytesMax) {
        checkUsable();
        Check.that(!writing.get() && !options.readOnly(), "shrink inside a write transaction");
        try {
            long end = newest.meta().hwm();
            end = Math.max(end, FileOpening.otherMetaEnd(file, newest.meta()));
            older.removeIf(snapshot -> !snapshot.pinned(false));
            for (BoltSnapshot snapshot : older) {
                end = Math.max(end, snapshot.meta().hwm());
            }
            long before = fileBytes;
            long target = end * pages.pageSize;
            if (target >= before) return 0;
            source.committedLength(Math.min(source.committedLength(), target));
            fileBytes = GradualShrink.step(file, target, bytesMax, !options.noSync());
            return before - fileBytes;
        } catch (IOException e) {
            throw fail(e);
        }
    }

    /** Closes the file. Its pages and lock are released with the last snapshot. Idempotent. */
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        newest.close();
    }

    // Package-internal methods.

    BoltOptions options() {
        return options;
    }

    FileGrowth growth() {
        return growth;
    }

    void checkUsable() {
        BoltException failed = failure;
        if (failed != null) {
            throw new BoltException(
                    failed.kind(), "rejected because of an earlier failure: " + failed.getMessage(), failed);
        }
        if (closed) throw new BoltException(CLOSED, file.path() + " is closed", null);
    }

    /** Called when a snapshot's last reference is released. */
    void snapshotEnded() {
        if (snapshots.decrementAndGet() > 0) return;
        try {
            source.close();
            file.close();
        } catch (IOException e) {
            throw BoltException.disk("close " + file.path(), e);
        }
    }

    void ended() {
        Check.that(writing.compareAndSet(true, false), "no write transaction");
    }

    /**
     * Performs a commit: writes the pages in ascending order, syncs, writes the meta page, syncs, then publishes to
     * readers.
     */
    void commit(BoltWriter writer) {
        try {
            confirm();
            publish(write(writer));
            unsummedPages.addAndGet(writer.unsummedChange());
        } catch (IOException | RuntimeException e) { // continuing after any partial commit could lose data
            throw fail(e);
        }
        ended();
    }

    /** Lists any inconsistencies among free, pending and reachable pages. For tests, between transactions. */
    List<String> checkFreelist() {
        TreeWalk walk = new TreeWalk(pages, newest.meta().hwm());
        walk.visit(newest.meta().root(), page -> {});
        BitSet expected = FileOpening.unreached(walk.reached(), newest.meta(), pages);
        BitSet all = freelist.all();
        List<String> findings = new ArrayList<>();
        if (!all.equals(expected)) {
            findings.add("free and pending pages " + all + " differ from unreachable pages " + expected);
        }
        if (all.cardinality() != freelist.freeCount() + freelist.pendingCount()) {
            findings.add("freelist counts are inconsistent");
        }
        return findings;
    }

    private void start(boolean walks) {
        Meta meta = newest.meta();
        if (walks) findFreePages(new TreeWalk(pages, meta.hwm()));
        if (options.freelistSync() && !options.readOnly() && meta.freelist() == Meta.NO_FREELIST) begin().commit();
    }

    /** Completes the walk, once. A stored freelist is not believed, since a wrong bit in bbolt's would lose a page. */
    private synchronized void findFreePages(TreeWalk walk) {
        if (freePagesFound) return;
        Meta meta = newest.meta();
        walk.visit(meta.root(), page -> {});
        BitSet free = FileOpening.unreached(walk.reached(), meta, pages);
        unsummedPages.set(walk.unsummed());
        for (int id = free.nextSetBit(0); id >= 0; id = free.nextSetBit(id + 1)) freelist.add(id);
        count();
        freePagesFound = true;
    }

    private void count() {
        freePages = freelist.freeCount();
        deadPages = freePages + freelist.pendingCount();
    }

    private Meta write(BoltWriter writer) throws IOException {
        Meta base = writer.base();
        Meta spilled = writer.spill();
        if (base.freelist() != Meta.NO_FREELIST) {
            int span = FreelistPage.spanOf(pages, base.freelist(), base.hwm());
            freelist.free(writer.txid(), base.freelist(), span, writer.txid() - 1);
        }
        long listId = Meta.NO_FREELIST;
        int listSpan = 0;
        if (options.freelistSync()) {
            listSpan = FreelistPage.span((long) freelist.freeCount() + freelist.pendingCount(), pages.pageSize);
            listId = writer.allocate(listSpan);
        }
        Meta meta = new Meta(base.pageSize(), spilled.root(), base.sequence(), listId, writer.hwm(), writer.txid());
        if (meta.hwm() > base.hwm()) grow((meta.hwm() + 1) * pages.pageSize);
        pages.reserve(meta.hwm());
        writePages(writer.placed(), listId, listSpan);
        if (!options.noSync()) file.datasync();
        ByteBuffer page = ByteBuffer.allocate(pages.pageSize);
        meta.encode(page, 0, meta.txid() & 1);
        file.write((meta.txid() & 1) * pages.pageSize, page);
        if (!options.noSync()) file.datasync();
        return meta;
    }

    private void writePages(List<NodePage> placed, long listId, int listSpan) {
        PageSink out = sink;
        if (out == null) {
            out = new PageSink(file, pages.pageSize);
            sink = out;
        }
        out.reset();
        placed.sort(Comparator.comparingLong(NodePage::id));
        boolean listPending = listSpan > 0;
        for (NodePage page : placed) {
            if (listPending && listId < page.id()) {
                FreelistPage.write(out, listId, listSpan, freelist.all());
                listPending = false;
            }
            pages.written(page.id(), page.span());
            page.node().write(out, page.from(), page.to(), page.id(), page.span());
            out.end(page.id() + page.span() - 1);
        }
        if (listPending) FreelistPage.write(out, listId, listSpan, freelist.all());
        out.flush();
    }

    private void grow(long neededBytes) throws IOException {
        if (neededBytes <= fileBytes) return;
        long length = growth.lengthFor(neededBytes);
        file.truncate(length);
        if (!options.noSync()) file.sync();
        fileBytes = length;
    }

    private void publish(Meta meta) throws IOException {
        long length = meta.hwm() * pages.pageSize;
        if (length > source.committedLength()) source.committedLength(length);
        count();
        BoltSnapshot old = newest;
        snapshots.incrementAndGet();
        newest = new BoltSnapshot(this, pages, meta);
        older.add(old);
        old.close();
    }

    private BoltException fail(Exception cause) {
        Throwable root =
                cause instanceof UncheckedIOException && cause.getCause() instanceof IOException inner ? inner : cause;
        BoltException failed = cause instanceof BoltException damage && damage.kind() == CORRUPT_PAGE
                ? damage
                : BoltException.disk("commit to " + file.path(), root);
        failure = failed;
        return failed;
    }

    private static void closeQuietly(@Nullable PageSource source, @Nullable DiskFile file) {
        try {
            if (source != null) source.close();
            if (file != null) file.close();
        } catch (IOException e) {
            // The original open failure is already propagating, and nothing was written through this descriptor.
            return;
        }
    }
}
