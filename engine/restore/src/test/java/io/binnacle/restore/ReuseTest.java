package io.binnacle.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.leasepb.Lease;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replay's file takes the place of a copy only where it is as good as one. */
final class ReuseTest {
    private static final int LAST = 1500;
    private static final long QUOTA_BYTES = 1L << 30;
    private static final Bytes RECORDS = Bucket.KEY.bucketName();
    private static final LeaseChanges LEASES = new LeaseChanges(Map.of(3L, 30L), Set.of(2L), false, Map.of(), 77);

    private final Path temp;
    private final Path base;
    private final Path target;
    private final InitialCluster cluster;

    ReuseTest(@TempDir Path temp) throws Exception {
        this.temp = temp;
        base = temp.resolve("base");
        target = temp.resolve("target");
        cluster = InitialCluster.of("a=http://127.0.0.1:1", "token");
        create(BoltOptions.defaults());
    }

    /** Each revision up to {@link #LAST} puts a key of its own. */
    private void create(BoltOptions options) throws IOException {
        Files.deleteIfExists(base);
        Random random = Seed.random();
        change(options, writer -> {
            for (Bucket bucket : Bucket.values()) writer.createBucket(bucket.bucketName());
            for (long revision = 2; revision <= LAST; revision++) {
                KeyValue pair = pair("key" + revision, revision, random.nextInt(5000), random.nextInt(6));
                writer.put(RECORDS, RevisionKey.put(revision, 0), pair.encoded());
            }
            for (long id = 1; id <= 2; id++) {
                Lease lease = Lease.newBuilder()
                        .setID(id)
                        .setTTL(10)
                        .setRemainingTTL(1)
                        .build();
                writer.put(Bucket.LEASE.bucketName(), MetaKeys.number(id), Bytes.of(lease.toByteArray()));
            }
            for (Bucket bucket : List.of(Bucket.ALARM, Bucket.MEMBERS, Bucket.MEMBERS_REMOVED, Bucket.AUTH_USERS)) {
                writer.put(bucket.bucketName(), Bytes.utf8("abc"), Bytes.utf8("old"));
            }
        });
    }

    private void change(BoltOptions options, Consumer<BoltWriter> change) throws IOException {
        try (BoltFile file = BoltAccess.open(base, options.withNoSync(true))) {
            BoltWriter writer = file.begin();
            writer.fillPercent(RECORDS, 1);
            change.accept(writer);
            writer.commit();
        }
    }

    private static KeyValue pair(String key, long revision, int valueBytes, long lease) {
        return new KeyValue(Bytes.utf8(key), revision, revision, 1, Bytes.utf8("v".repeat(valueBytes)), lease);
    }

    private static Rewrite.Goal goal(long revision, long compactRevision, long bump) {
        return new Rewrite.Goal(revision, compactRevision, bump, LEASES, false);
    }

    private Database replayed(KeyValue... puts) throws IOException {
        Loan.recall(base);
        return History.replayed(base, puts);
    }

    /** Asserts that the result is that of a copy, and returns whether it is the replay's file. */
    private boolean reuses(Rewrite.Goal goal, long quotaBytes, KeyValue... puts) throws IOException {
        Files.deleteIfExists(target);
        Path copy = temp.resolve("copy");
        Rewrite.Result copied;
        Rewrite.Result written;
        boolean lent;
        try (Database source = replayed(puts)) {
            written = Rewrite.writeOrReuse(source, goal, cluster, target, unused -> {}, quotaBytes);
            lent = Loan.isOpen(source);
            copied = Rewrite.write(source, goal, cluster, copy, unused -> {});
        }
        assertThat(written)
                .usingRecursiveComparison()
                .ignoringFields("facts.sizeBytes")
                .isEqualTo(copied);
        assertThat(written.facts()).isEqualTo(DatabaseFacts.read(target));
        assertThat(written.facts().sizeBytes()).isLessThan(copied.facts().sizeBytes() * 106 / 100);
        assertThat(contents(target)).isEqualTo(contents(copy));
        assertThat(Files.getAttribute(target, "unix:nlink")).isEqualTo(lent ? 2 : 1);
        return lent;
    }

    private static List<Bytes> contents(Path file) throws IOException {
        List<Bytes> all = new ArrayList<>();
        try (Database database = Database.open(file)) {
            assertThat(database.check()).isEmpty();
            for (Bytes name : database.state().bucketNames()) {
                all.add(name);
                BoltCursor cursor = Check.present(database.state().bucket(name)).cursor();
                for (boolean more = cursor.first(); more; more = cursor.next()) {
                    all.addAll(List.of(cursor.key(), cursor.value()));
                }
            }
        }
        return all;
    }

    @Test
    void aFileThatLosesNoRecordIsReused() throws IOException {
        assertThat(reuses(goal(LAST, -1, 1000), QUOTA_BYTES)).isTrue();
        assertThat(reuses(goal(LAST, -1, 0), QUOTA_BYTES)).isTrue();
        assertThat(reuses(goal(LAST + 1, LAST, 0), QUOTA_BYTES, pair("key2", LAST + 1, 1, 9)))
                .isTrue();
    }

    @Test
    void aFileThatLosesARecordIsCopied() throws IOException {
        assertThat(reuses(new Rewrite.Goal(LAST, -1, 0, LEASES, true), QUOTA_BYTES))
                .isFalse();
        assertThat(reuses(new Rewrite.Goal(LAST, -1, 1000, LEASES, true), QUOTA_BYTES))
                .isFalse();
        replayed(pair("key2", LAST + 1, 1, 0)).close();
        assertThat(reuses(goal(LAST, -1, 0), QUOTA_BYTES)).isFalse();
        assertThat(reuses(goal(LAST + 1, LAST + 1, 0), QUOTA_BYTES)).isFalse();
        assertThat(reuses(goal(LAST + 1, -1, 1000), QUOTA_BYTES)).isFalse();
    }

    @Test
    void aFileNearTheQuotaIsCopied() throws IOException {
        long bytes = DatabaseFacts.read(base).sizeBytes();
        assertThat(reuses(goal(LAST, -1, 0), bytes)).isFalse();
        assertThat(reuses(goal(LAST, -1, 0), bytes * 5 / 4)).isFalse();
        assertThat(reuses(goal(LAST, -1, 0), bytes / 2)).isTrue();
    }

    @Test
    void aFileWithLooseLeavesOrLargerPagesIsCopied() throws IOException {
        create(BoltOptions.defaults().withPageSize(8192));
        assertThat(reuses(goal(LAST, -1, 0), QUOTA_BYTES)).isFalse();

        create(BoltOptions.defaults());
        change(BoltOptions.defaults(), writer -> {
            writer.fillPercent(RECORDS, 0.1);
            for (long revision = LAST + 1; revision <= 2 * LAST; revision++) {
                writer.put(
                        RECORDS,
                        RevisionKey.put(revision, 0),
                        pair("key" + revision, revision, 200, 0).encoded());
            }
        });
        assertThat(reuses(goal(2 * LAST, -1, 0), QUOTA_BYTES)).isFalse();
    }

    @Test
    void aFlawThatOnlyMisleadsSearchesIsMendedByACopy() throws IOException {
        create(BoltOptions.defaults().withChecksums(false)); // as etcd writes it; ours would be refused
        ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(base)).order(ByteOrder.LITTLE_ENDIAN);
        int branch = 0;
        while (file.getLong(branch) != branch / 4096 || file.getShort(branch + 8) != 1) branch += 4096;
        int second = branch + 32;
        int lastKeyByte = second + file.getInt(second) + file.getInt(second + 4) - 1;
        Files.write(base, file.put(lastKeyByte, (byte) 1).array());

        assertThat(reuses(goal(LAST, -1, 0), QUOTA_BYTES)).isFalse();
    }

    @Test
    void aBaseWithAFlippedBitIsNotRestored() throws IOException {
        String text = Files.readString(base, StandardCharsets.ISO_8859_1);
        Files.writeString(base, text.replace("key100", "key101"), StandardCharsets.ISO_8859_1);

        assertThatThrownBy(this::replayed)
                .isInstanceOf(MalformedDatabase.class)
                .hasMessageEndingWith("does not match its checksum");
    }

    @Test
    void whatTheClusterHadDeletedIsNotInTheReusedFile() throws IOException {
        Bytes name = Bytes.utf8("gone");
        Bytes users = Bucket.AUTH_USERS.bucketName();
        change(BoltOptions.defaults(), writer -> writer.put(users, name, Bytes.utf8("hunter2".repeat(15_000))));
        change(BoltOptions.defaults(), writer -> writer.delete(users, name));

        assertThat(reuses(goal(LAST, -1, 0), QUOTA_BYTES)).isTrue();
        assertThat(Files.readString(target, StandardCharsets.ISO_8859_1).indexOf("hunter2"))
                .isNegative();
    }

    @Test
    void aLentFileComesBackAsItWasUnlessItStillHasAnotherName() throws IOException {
        replayed().close();
        List<Bytes> before = contents(base);
        assertThat(reuses(goal(LAST, -1, 1000), QUOTA_BYTES)).isTrue();

        Loan.recall(base);
        assertThat(base).doesNotExist();
        Files.delete(target);
        Loan.recall(base);
        assertThat(contents(base)).isEqualTo(before);
    }

    @Test
    void aLentFileThatAMemberHasWrittenToDoesNotComeBack() throws IOException {
        assertThat(reuses(goal(LAST, -1, 0), QUOTA_BYTES)).isTrue();
        try (BoltFile member = BoltAccess.open(target, BoltOptions.defaults())) {
            BoltWriter writer = member.begin();
            writer.put(Bucket.AUTH_USERS.bucketName(), Bytes.utf8("later"), Bytes.utf8("user"));
            writer.commit();
        }
        Files.delete(target);

        Loan.recall(base);
        assertThat(base).doesNotExist();
    }

    @Test
    void aFileThatHasAnotherNameIsCopied() throws IOException {
        Files.createLink(temp.resolve("set-aside"), base);

        assertThat(reuses(goal(LAST, -1, 0), QUOTA_BYTES)).isFalse();
    }

    @Test
    void whatLayBeyondTheLastPageIsNotInTheReusedFile() throws IOException {
        Files.writeString(base, "hunter2!".repeat(8192), StandardOpenOption.APPEND);

        assertThat(reuses(goal(LAST, -1, 0), QUOTA_BYTES)).isTrue();
        assertThat(Files.readString(target, StandardCharsets.ISO_8859_1).indexOf("hunter2"))
                .isNegative();
    }
}
