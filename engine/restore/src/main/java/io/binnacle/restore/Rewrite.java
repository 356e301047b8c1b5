package io.binnacle.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.leasepb.Lease;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.WriteBehind;
import io.binnacle.mvcc.StoredKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Copies one revision's state to a new, dense database. Later revisions, compacted history and alarms stay behind, and
 * leases start with their full TTL. The source's state is kept, so a rewrite that is killed can be repeated.
 */
public final class Rewrite {
    private static final Bytes RECORDS = Bucket.KEY.bucketName();
    private static final Bytes LEASES = Bucket.LEASE.bucketName();
    private static final Bytes META = Bucket.META.bucketName();
    private static final Set<Bytes> NOT_COPIED = Set.of(RECORDS, LEASES, Bucket.ALARM.bucketName());

    private static final BoltOptions OPTIONS = BoltOptions.defaults().withNoSync(true);

    /**
     * The state to produce.
     *
     * @param revision the last revision to keep
     * @param compactRevision where to compact, unless the source is compacted further; at most {@code revision}
     * @param bump how far to raise the revision, which also compacts everything; 0 for not at all
     * @param leases what the source's leases lack
     * @param dropLeases whether to leave out all leases and delete their keys, which takes one more revision
     */
    public record Goal(long revision, long compactRevision, long bump, LeaseChanges leases, boolean dropLeases) {}

    /**
     * What was written.
     *
     * @param facts those of the new database
     * @param keys the number of keys
     * @param leases the number of leases
     * @param guessedLeases how many of them have the default TTL
     * @param fingerprint a checksum of records, revisions and leases, in which the members of a cluster must agree
     */
    public record Result(DatabaseFacts facts, long keys, long leases, long guessedLeases, int fingerprint) {}

    private final Database source;
    private final Goal goal;
    private final Path scratch;
    private final BoltFile file;
    private final Batches batches;
    private final LongConsumer progress;
    private final BitSet staying = new BitSet();
    private final BitSet dropped = new BitSet();
    private final CRC32C fingerprint = new CRC32C();
    private long guessedLeases;

    private Rewrite(Database source, Goal goal, Path scratch, BoltFile file, Batches batches, LongConsumer progress) {
        this.progress = progress;
        this.source = source;
        this.goal = goal;
        this.scratch = scratch;
        this.file = file;
        this.batches = batches;
    }

    /**
     * Writes the database, replacing any file of that name. It is not synced.
     *
     * @param cluster its members; null to keep those of the source
     * @param progress is told shares of the work, which add up to the size of the source's records
     */
    public static Result write(
            Database source, Goal goal, @Nullable InitialCluster cluster, Path target, LongConsumer progress)
            throws IOException {
        Check.that(goal.compactRevision() <= goal.revision(), "compaction beyond the last revision");
        source.checkHolds(goal.revision());
        Files.deleteIfExists(target);
        Path scratch = Check.present(target.toAbsolutePath().getParent());
        return BoltAccess.get(target, () -> {
            try (BoltFile file = BoltAccess.open(target, OPTIONS);
                    Batches batches = new Batches(file)) {
                return new Rewrite(source, goal, scratch, file, batches, progress).run(cluster, target);
            }
        });
    }

    private Result run(@Nullable InitialCluster cluster, Path target) throws IOException {
        copyOtherBuckets();
        if (!goal.dropLeases()) copyLeases();
        boolean bumps = goal.bump() > 0;
        long compactRevision = bumps
                ? Math.addExact(goal.revision(), goal.bump())
                : Math.max(goal.compactRevision(), source.facts().compactRevision());
        settleKeys();
        BitSet survivors = bumps ? staying : source.survivors(compactRevision, true, scratch);
        copyRecords(compactRevision, survivors, target);
        if (compactRevision >= 0) {
            batches.put(META, StoredKeys.SCHEDULED, RevisionKey.put(compactRevision, 0));
            batches.put(META, StoredKeys.FINISHED, RevisionKey.put(compactRevision, 0));
        }
        if (bumps) RestoredMember.bump(batches.writer(), compactRevision);
        if (!bumps && !dropped.isEmpty()) delete(dropped);
        if (cluster != null) replaceMembers(new RestoredMember(cluster));
        batches.commit();
        try (BoltSnapshot state = file.snapshot()) {
            return result(state);
        }
    }

    private void copyOtherBuckets() throws IOException {
        for (Bytes name : source.state().bucketNames()) {
            batches.writer().createBucket(name);
            if (NOT_COPIED.contains(name)) continue;
            BoltCursor cursor = Check.present(source.state().bucket(name)).cursor();
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                batches.put(name, cursor.key(), cursor.value());
            }
        }
        batches.writer().delete(META, Replay.CONFIRMED);
    }

    private void copyLeases() throws IOException {
        if (!goal.leases().complete()) source.leases(this::putLeaseUnlessEnded);
        for (Map.Entry<Long, Long> lease : new TreeMap<>(goal.leases().granted()).entrySet())
            putLease(lease.getKey(), lease.getValue());
    }

    private void putLeaseUnlessEnded(long id, long ttlSeconds) throws IOException {
        if (!goal.leases().ended().contains(id)) putLease(id, ttlSeconds);
    }

    private void putLease(long id, long ttlSeconds) throws IOException {
        Lease lease = Lease.newBuilder().setID(id).setTTL(ttlSeconds).build();
        batches.put(LEASES, MetaKeys.number(id), Bytes.of(lease.toByteArray()));
    }

    private void ensureLease(long id) throws IOException {
        if (batches.writer().get(LEASES, MetaKeys.number(id)) != null) return;
        OptionalLong known = goal.leases().ttl(id, source);
        if (known.isEmpty()) guessedLeases++;
        putLease(id, known.orElse(goal.leases().defaultTtlSeconds()));
        batches.count(file.pageSize()); // these come in no order, so each may load a page
    }

    /** Sorts the revision's keys by whether they stay, and gives those that do their lease. */
    private void settleKeys() throws IOException {
        Database.RecordVisitor survey = (unused, key, record) -> progress.accept((key.length() + record.length()) / 2);
        try (NewestRecords newest = source.newest(goal.revision(), key -> !key.isEmpty(), scratch, survey)) {
            for (NewestRecords.Entry entry; (entry = newest.nextLive()) != null; ) {
                if (entry.lease() != 0 && goal.dropLeases()) {
                    dropped.set(entry.ordinal());
                } else {
                    staying.set(entry.ordinal());
                    if (entry.lease() != 0) ensureLease(entry.lease());
                }
            }
        }
    }

    private void copyRecords(long compactRevision, BitSet survivors, Path target) throws IOException {
        try (DiskFile written = BoltAccess.DISK.open(target, Disk.Open.WRITE);
                WriteBehind disk = new WriteBehind(written::datasync, WriteBehind.LARGE_STEP_BYTES)) {
            source.records(goal.revision(), (ordinal, key, record) -> {
                progress.accept((key.length() + record.length()) / 2);
                if (RevisionKey.main(key) <= compactRevision && !survivors.get(ordinal)) return;
                Database.update(fingerprint, record);
                batches.put(RECORDS, key, record);
                disk.wrote(record.length());
            });
        }
    }

    private void delete(BitSet ordinals) throws IOException {
        long[] sub = {0};
        source.records(goal.revision(), (ordinal, unused, record) -> {
            if (!ordinals.get(ordinal)) return;
            Bytes at = RevisionKey.tombstone(goal.revision() + 1, sub[0]++);
            batches.put(RECORDS, at, Replay.tombstone(KeyValue.key(record)));
        });
    }

    private void replaceMembers(RestoredMember member) throws IOException {
        RestoredMember.removeMembers(batches.writer());
        member.addMembers(batches.writer());
        member.setIndex(batches.writer());
    }

    private Result result(BoltSnapshot state) throws IOException {
        DatabaseFacts facts = DatabaseFacts.of(state);
        for (long number : List.of(facts.revision(), facts.compactRevision(), facts.authRevision())) {
            Database.update(fingerprint, MetaKeys.number(number));
        }
        BoltBucket leases = BoltAccess.bucket(state, Bucket.LEASE);
        BoltCursor cursor = leases.pass();
        for (boolean more = cursor.first(); more; more = cursor.next()) {
            Database.update(fingerprint, cursor.value());
        }
        return new Result(facts, staying.cardinality(), leases.keyCount(), guessedLeases, (int) fingerprint.getValue());
    }
}
