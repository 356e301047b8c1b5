package io.binnacle.restore;

import static io.binnacle.restore.History.replayed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.leasepb.Lease;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.mvcc.HashAnswer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replay and rewrite give back what the store held. */
@Tag("slow")
final class ReplayTest {
    private static final LeaseChanges UNKNOWN = new LeaseChanges(Map.of(), Set.of(), false, Map.of(), 77);

    private final Path temp;
    private final Path base;
    private final Path target;

    ReplayTest(@TempDir Path temp) throws IOException {
        this.temp = temp;
        base = new History(new Random(0)).snapshot(temp.resolve("base"));
        target = temp.resolve("target");
    }

    @Test
    void everyRevisionOfARandomHistoryComesBackWithTheStoresHash() throws Exception {
        Random random = Seed.random();
        for (int round = 0; round < Seed.count(3); round++) {
            History history = new History(random);
            history.growTo(20);
            Files.delete(base);
            history.snapshot(base);
            history.growTo(50);
            for (long reached = 20; reached < 50; ) reached = replaySome(history, random);
            try (Replay replay = Replay.open(base, false, unused -> {});
                    Database database = replay.finish()) {
                long compacted = database.facts().compactRevision();
                for (long revision = 2; revision <= 50; revision++) {
                    if (history.at(revision).compactRevision() >= compacted) {
                        check(database, revision, history.at(revision));
                    }
                }
            }
        }
    }

    /** Adds a batch that overlaps, and sometimes stops before confirming it. */
    private long replaySome(History history, Random random) throws IOException {
        try (Replay replay = Replay.open(base, false, unused -> {})) {
            long last = Math.min(50, replay.revision() + random.nextInt(9));
            for (long revision = replay.revision() + 1 - random.nextInt(5); revision <= last; revision++) {
                for (History.Change change : history.at(revision).changes()) replay.add(change.delete(), change.pair());
            }
            if (random.nextInt(3) > 0) replay.confirm();
            return replay.revision();
        }
    }

    private void check(Database database, long revision, History.Step step) throws Exception {
        assertThat(database.hash(revision, step.compactRevision(), temp)).isEqualTo(step.hash());
        rewrite(database, new Rewrite.Goal(revision, step.compactRevision(), 0, UNKNOWN, false));
        try (Database written = Database.open(target)) {
            assertThat(written.check()).isEmpty();
            assertThat(pairs(written, revision)).isEqualTo(step.pairs());
            List<History.Change> changes = new ArrayList<>();
            written.changes(revision, (delete, pair) -> changes.add(new History.Change(delete, pair)));
            assertThat(changes).isEqualTo(step.changes());
        }
        assertThat(History.hash(target))
                .isEqualTo(new HashAnswer.Hash(step.hash(), revision, step.compactRevision(), revision));
    }

    @Test
    void unconfirmedChangesThatReachedTheFileAreGoneAfterAKill() throws IOException {
        try (Replay replay = Replay.open(base, false, unused -> {})) {
            replay.add(false, put("good", 2, 0));
            replay.confirm();
            // Fills two transactions. The second waits for the first, and is on its way during the copy.
            for (int key = 0; key < 16; key++) {
                replay.add(false, new KeyValue(Bytes.utf8("bad" + key), 3, 3, 1, Bytes.of(new byte[1 << 20]), 0));
            }
            Files.copy(base, target);
        }
        assertThat(DatabaseFacts.read(target).revision()).isEqualTo(3);
        try (Database database = replayed(target, put("next", 3, 0))) {
            assertThat(pairs(database, 3)).containsExactly(put("good", 2, 0), put("next", 3, 0));
            assertThat(database.check()).isEmpty();
        }
    }

    @Test
    void recordsOfEverySizeAreVisitedInOrderAndAFailedPassLeavesTheFileOpen() throws IOException {
        Random random = Seed.random();
        KeyValue[] puts = new KeyValue[4000];
        for (int at = 0; at < puts.length; at++) {
            byte[] value = new byte[at % 1500 < 3 ? 300_000 : at < 2000 ? random.nextInt(10) : random.nextInt(3000)];
            random.nextBytes(value);
            puts[at] = new KeyValue(Bytes.utf8("k" + at), at + 2, at + 2, 1, Bytes.of(value), 0);
        }
        try (Database database = replayed(base, puts)) {
            assertThatThrownBy(() -> database.records(Long.MAX_VALUE, (ordinal, key, record) -> {
                        if (ordinal == 2500) throw new IOException("enough");
                    }))
                    .hasMessage("enough");
            List<Integer> visited = new ArrayList<>();
            database.records(3901, (ordinal, key, record) -> {
                assertThat(record).isEqualTo(puts[visited.size()].encoded());
                visited.add(ordinal);
            });
            assertThat(visited).hasSize(3900).endsWith(3899);
        }
    }

    @Test
    void aBaseWithAFlippedBitIsNotReplayed() throws IOException {
        Path file = temp.resolve("flipped");
        try (BoltFile sound = BoltAccess.open(file, BoltOptions.defaults().withNoSync(true))) {
            BoltWriter writer = sound.begin();
            for (Bucket bucket : Bucket.values()) writer.createBucket(bucket.bucketName());
            KeyValue pair = new KeyValue(Bytes.utf8("key100"), 2, 2, 1, Bytes.of(new byte[2000]), 0);
            writer.put(Bucket.KEY.bucketName(), RevisionKey.put(2, 0), pair.encoded());
            writer.commit();
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(file, text.replace("key100", "key101"), StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> replayed(file))
                .isInstanceOf(MalformedDatabase.class)
                .hasMessageEndingWith("does not match its checksum");
    }

    @Test
    void gapsDisorderAndOtherHistoriesAreRefused() throws IOException {
        replayed(base, put("a", 2, 0)).close();
        assertThatThrownBy(() -> replayed(base, put("a", 5, 0))).hasMessage("revisions 3 to 4 are missing");
        assertThatThrownBy(() -> replayed(base, put("b", 2, 0))).hasMessageContaining("another history");
        assertThatThrownBy(() -> replayed(base, put("a", 3, 0), put("a", 2, 0))).hasMessageContaining("out of order");
    }

    @Test
    void everyKeyKeepsItsLeaseAndEndedLeasesAndAlarmsStayBehind() throws IOException {
        try (BoltFile file = BoltAccess.open(base, BoltOptions.defaults())) {
            BoltWriter writer = file.begin();
            for (long id = 1; id <= 3; id++) {
                Lease lease = Lease.newBuilder().setID(id).setTTL(id * 10).build();
                writer.put(Bucket.LEASE.bucketName(), MetaKeys.number(id), Bytes.of(lease.toByteArray()));
            }
            writer.put(Bucket.ALARM.bucketName(), Bytes.utf8("alarm"), Bytes.EMPTY);
            writer.commit();
        }
        LeaseChanges known = new LeaseChanges(Map.of(4L, 40L), Set.of(2L, 3L), false, Map.of(5L, 50L), 77);
        try (Database database = replayed(base, put("a", 2, 9), put("a", 3, 2), put("b", 4, 5), put("c", 5, -6))) {
            assertThat(rewrite(database, new Rewrite.Goal(5, -1, 0, known, false))
                            .guessedLeases())
                    .isOne();
        }
        try (Database written = Database.open(target)) {
            Map<Long, Long> leases = new HashMap<>();
            written.leases(leases::put);
            assertThat(leases).isEqualTo(Map.of(1L, 10L, 2L, 20L, 4L, 40L, 5L, 50L, -6L, 77L));
            assertThat(BoltAccess.bucket(written.state(), Bucket.ALARM).keyCount())
                    .isZero();
            assertThat(BoltAccess.bucket(written.state(), Bucket.META).get(Replay.CONFIRMED))
                    .isNull();
        }
    }

    @Test
    void droppedLeasesTakeTheirKeysAlong() throws IOException {
        try (Database database = replayed(base, put("a", 2, 1), put("b", 3, 0), put("c", 4, 2))) {
            for (long bump : new long[] {0, 100}) {
                assertThat(rewrite(database, new Rewrite.Goal(4, -1, bump, UNKNOWN, true))
                                .leases())
                        .isZero();
                try (Database written = Database.open(target)) {
                    assertThat(pairs(written, bump == 0 ? 5 : 104)).containsExactly(put("b", 3, 0));
                }
            }
        }
    }

    @Test
    void aBumpedDatabaseHasNoPastAndServesAsTheNextBase() throws Exception {
        try (Database database = replayed(base, put("a", 2, 0), put("a", 3, 0))) {
            rewrite(database, new Rewrite.Goal(3, -1, 1000, UNKNOWN, false));
        }
        int hash;
        try (Database database = replayed(target, put("b", 1004, 0))) {
            assertThat(pairs(database, 1004)).containsExactly(put("a", 3, 0), put("b", 1004, 0));
            assertThatThrownBy(() -> pairs(database, 3)).hasMessageContaining("compacted at 1003");
            hash = database.hash(1004, 1003, temp);
        }
        assertThat(History.hash(target)).isEqualTo(new HashAnswer.Hash(hash, 1004, 1003, 1004));
    }

    private Rewrite.Result rewrite(Database database, Rewrite.Goal goal) throws IOException {
        return Rewrite.write(database, goal, null, target, unused -> {});
    }

    private static KeyValue put(String key, long revision, long lease) {
        return new KeyValue(Bytes.utf8(key), revision, revision, 1, Bytes.utf8("value"), lease);
    }

    private List<KeyValue> pairs(Database database, long revision) throws IOException {
        List<KeyValue> all = new ArrayList<>();
        try (OrderedPairs pairs = database.pairs(revision, unused -> true, temp)) {
            for (KeyValue pair; (pair = pairs.next()) != null; ) all.add(pair);
        }
        return all;
    }
}
