package io.binnacle.restore;

import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.io.OrderedTasks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Spares a {@link Rewrite} the copying of records, where it would copy them all. The rewrite then writes only the rest
 * of the database, and the replay's file takes that over. The file must be as good as the copy would be:
 *
 * <ul>
 *   <li>Its pages pass {@code bbolt check}, and have the usual size.
 *   <li>It is at most 5% larger, and not so near the quota that the difference could count.
 *   <li>Its free pages are overwritten and its unused end is cut off, since they hold what the cluster has deleted.
 * </ul>
 */
final class Reuse implements AutoCloseable {
    private static final double GROWTH_MAX = 1.05;

    /** From a little more on, a restore compacts the history. */
    private static final double NEAR_QUOTA = 0.75;

    private static final int SAMPLED_REVISIONS = 100;
    private static final Bytes RECORDS = Bucket.KEY.bucketName();

    private final Database source;
    private final long quotaBytes;
    private final OrderedTasks<List<String>> check = new OrderedTasks<>("check", 1);
    private final DenseSize dense;
    private final CRC32C fingerprint = new CRC32C();

    /** Begins to check the source's pages on another thread, unless the file is plainly of no use. */
    Reuse(Database source, Rewrite.Goal goal, int pageSize, long quotaBytes) throws IOException {
        this.source = source;
        this.quotaBytes = quotaBytes;
        dense = new DenseSize(pageSize);
        BoltFile file = source.file();
        if (!Loan.isOpen(source)
                && source.facts().revision() == goal.revision()
                && file.pageSize() == pageSize
                && isSmall(file.liveBytes())
                && !replacesRecord(goal.bump() > 0 ? goal.revision() : goal.compactRevision())) {
            check.submit(source::checkQuietly);
        }
    }

    /** Whether one of the last changes up to a new compact revision replaces a record, as is usual in Kubernetes. */
    private boolean replacesRecord(long compactRevision) throws IOException {
        long first = Math.max(Math.max(source.facts().compactRevision(), compactRevision - SAMPLED_REVISIONS), 0) + 1;
        boolean[] found = {false};
        source.changes(first, compactRevision, (delete, pair) -> found[0] |= delete || pair.version() > 1);
        return found[0];
    }

    private boolean isSmall(long neededBytes) {
        return source.state().lengthBytes() <= GROWTH_MAX * neededBytes;
    }

    /** Takes each record of the source, oldest first. */
    void see(Bytes key, Bytes record) {
        if (check.pending() == 0) return;
        dense.add(key.length() + record.length());
        Database.update(fingerprint, record);
    }

    /** The checksum of the records that were seen, for the rewrite to go on with. */
    CRC32C fingerprint() {
        return fingerprint;
    }

    /** Whether the file can serve if all of its records stay. Call once, after they were seen. */
    boolean serves() throws IOException {
        if (check.pending() == 0 || !check.next().isEmpty()) return false;
        long bytes = source.state().lengthBytes();
        boolean nearQuota = Math.max(bytes, dense.bytes()) > NEAR_QUOTA * quotaBytes
                && Math.min(bytes, dense.bytes()) < GROWTH_MAX * quotaBytes;
        return isSmall(dense.bytes()) && !nearQuota;
    }

    /** Borrows the file under this name; false if the file system does not allow that. */
    boolean borrow(Path name) throws IOException {
        Files.deleteIfExists(name);
        return Loan.begin(source, name);
    }

    /** Appends the records of {@code rest} to the borrowed file, and replaces its other buckets. */
    DatabaseFacts takeOver(BoltSnapshot rest) throws IOException {
        BoltFile file = source.file();
        file.wipeFreePages();
        file.shrink(Long.MAX_VALUE);
        try (Batches batches = new Batches(file)) {
            for (Bytes name : rest.bucketNames()) {
                if (!name.equals(RECORDS)) {
                    batches.writer().deleteBucket(name);
                    batches.writer().createBucket(name);
                }
                BoltCursor cursor = Check.present(rest.bucket(name)).pass();
                for (boolean more = cursor.first(); more; more = cursor.next()) {
                    batches.put(name, cursor.key(), cursor.value());
                }
            }
            batches.commit();
        }
        try (BoltSnapshot state = file.snapshot()) {
            return DatabaseFacts.of(state);
        }
    }

    @Override
    public void close() {
        check.close();
    }
}
