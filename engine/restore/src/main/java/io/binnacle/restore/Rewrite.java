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
import io.binnacle.mvcc.StoredKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Copies one revision's state to a new, dense database. Later revisions, compacted history and alarms stay behind, and
 * leases start with their full TTL. The source is not changed, so a rewrite that is killed can simply be repeated.
 */
public final class Rewrite {
    private static final Bytes RECORDS = Bucket.KEY.bucketName();
    private static final Bytes LEASES = Bucket.LEASE.bucketName();
    private static final Bytes META = Bucket.META.bucketName();
    private static final Set<Bytes> NOT_COPIED = Set.of(RECORDS, LEASES, Bucket.ALARM.bucketName());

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
    private final CRC32C fingerprint = new CRC32C();
    private long keys;
    private long guessedLeases;

    private Rewrite(Database source, Goal goal, Path scratch, BoltFile file) {
        this.source = source;
        this.goal = goal;
        this.scratch = scratch;
        this.file = file;
        this.batches = new Batches(file);
    }

    /**
     * Writes the database, replacing any file of that name. It is not synced.
     *
     * @param cluster its members; null to keep those of the source
     * @param progress is told the size of each record that was read
     */
    public static Result write(
            Database source, Goal goal, @Nullable InitialCluster cluster, Path target, LongConsumer progress)
            throws IOException {
        Check.that(goal.compactRevision() <= goal.revision(), "compaction beyond the last revision");
        source.checkHolds(goal.revision());
        Files.deleteIfExists(target);
        Path scratch = Check.present(target.toAbsolutePath().getParent());
        return BoltAccess.get(target, () -> {
            try (BoltFile file = BoltAccess.open(target, BoltOptions.defaults().withNoSync(true))) {
                Rewrite rewrite = new Rewrite(source, goal, scratch, file);
                rewrite.copyOtherBuckets();
                if (!goal.dropLeases()) rewrite.copyLeases();
                rewrite.copyKeys(progress);
                if (cluster != null) rewrite.replaceMembers(new RestoredMember(cluster));
                return rewrite.finish();
            }
        });
    }

    private void copyOtherBuckets() {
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
        new TreeMap<>(goal.leases().granted()).forEach(this::putLease);
    }

    private void putLeaseUnlessEnded(long id, long ttlSeconds) {
        if (!goal.leases().ended().contains(id)) putLease(id, ttlSeconds);
    }

    private void putLease(long id, long ttlSeconds) {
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

    private void copyKeys(LongConsumer progress) throws IOException {
        BitSet staying = new BitSet();
        BitSet dropped = new BitSet();
        settleKeys(staying, dropped);
        if (goal.bump() > 0) {
            long start = Math.addExact(goal.revision(), goal.bump());
            copyRecords(start, staying, progress);
            RestoredMember.bump(batches.writer(), start);
        } else {
            long at = Math.max(goal.compactRevision(), source.facts().compactRevision());
            copyRecords(at, source.survivors(at, true, scratch), progress);
            if (!dropped.isEmpty()) delete(dropped);
        }
    }

    /** Sorts the revision's keys by whether they stay, and gives those that do their lease. */
    private void settleKeys(BitSet staying, BitSet dropped) throws IOException {
        try (NewestRecords newest = source.newest(goal.revision(), key -> !key.isEmpty(), scratch)) {
            for (NewestRecords.Entry entry; (entry = newest.nextLive()) != null; ) {
                if (entry.lease() != 0 && goal.dropLeases()) {
                    dropped.set(entry.ordinal());
                } else {
                    staying.set(entry.ordinal());
                    if (entry.lease() != 0) ensureLease(entry.lease());
                }
            }
        }
        keys = staying.cardinality();
    }

    private void copyRecords(long compactRevision, BitSet survivors, LongConsumer progress) throws IOException {
        source.records(goal.revision(), (ordinal, key, record) -> {
            progress.accept(key.length() + record.length());
            if (RevisionKey.main(key) <= compactRevision && !survivors.get(ordinal)) return;
            Database.update(fingerprint, record);
            batches.put(RECORDS, Bytes.of(key.toByteArray()), Bytes.of(record.toByteArray()));
        });
        if (compactRevision < 0) return;
        batches.put(META, StoredKeys.SCHEDULED, RevisionKey.put(compactRevision, 0));
        batches.put(META, StoredKeys.FINISHED, RevisionKey.put(compactRevision, 0));
    }

    private void delete(BitSet ordinals) throws IOException {
        long[] sub = {0};
        source.records(goal.revision(), (ordinal, unused, record) -> {
            if (!ordinals.get(ordinal)) return;
            Bytes at = RevisionKey.tombstone(goal.revision() + 1, sub[0]++);
            batches.put(RECORDS, at, Replay.tombstone(KeyValue.key(record)));
        });
    }

    private void replaceMembers(RestoredMember member) {
        RestoredMember.removeMembers(batches.writer());
        member.addMembers(batches.writer());
        member.setIndex(batches.writer());
    }

    private Result finish() throws IOException {
        batches.commit();
        try (BoltSnapshot state = file.snapshot()) {
            DatabaseFacts facts = DatabaseFacts.of(state);
            for (long number : List.of(facts.revision(), facts.compactRevision(), facts.authRevision())) {
                Database.update(fingerprint, MetaKeys.number(number));
            }
            BoltBucket leases = BoltAccess.bucket(state, Bucket.LEASE);
            BoltCursor cursor = leases.pass();
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                Database.update(fingerprint, cursor.value());
            }
            return new Result(facts, keys, leases.keyCount(), guessedLeases, (int) fingerprint.getValue());
        }
    }
}
