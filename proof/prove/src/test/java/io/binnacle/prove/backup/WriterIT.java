package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.journal.Item;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcdbrctl.backup.BackupEvent;
import io.binnacle.objects.FaultyStore;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The writer beside one member. {@code bin/prove backup} adds kills, failing stores and a second writer. */
@Covers(
        seconds = 10,
        paths = {"etcdbrctl/backup/", "etcdbrctl/snapshot/", "engine/archive/src/main"})
final class WriterIT {
    private static final List<String> QUICK = List.of(
            "--unsafe-no-fsync",
            "--max-txn-ops=" + RandomHistory.TXN_OPS_MAX,
            "--heartbeat-interval=10",
            "--election-timeout=50");

    private final Path temp;
    private final BackupFolder folder;
    private final Node member;
    private final String address;
    private final RandomHistory history;

    WriterIT(@TempDir Path temp) throws StartFailure {
        this.temp = temp;
        folder = new BackupFolder(temp);
        member = Node.serving(Needs.etcd37().server(), ServerSetup.recorded(temp.resolve("member"), QUICK));
        address = member.address();
        history = new RandomHistory(address, Seed.value());
    }

    @AfterEach
    void stop() {
        history.close();
        member.close();
    }

    private void start(RealEtcd version) throws StartFailure {
        member.serve(version.server());
        history.client().reconnect();
    }

    /** Runs {@code snapshot --once}, and returns its log. */
    private String once(int exit, String... flags) {
        List<String> line = new ArrayList<>(folder.writerFlags(address, flags));
        line.add("--once");
        ToolRun run = folder.run("snapshot", line);
        assertThat(run.exit()).as(run.stderr()).isEqualTo(exit);
        return run.stderr();
    }

    private static List<String> objects(Path store, String kind) throws IOException {
        try (Stream<Path> files = Files.list(store.resolve("v2"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(kind))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void singleRunsContinueEachOtherAndDoWhatIsDue() throws Exception {
        assertThat(once(0))
                .contains("backing up to " + folder.store(), "saved v2/Full", "saved full snapshot at", "verified");
        RandomHistory.Moment between = history.steps(10);
        history.steps(1);
        assertThat(once(0)).contains("saved v2/Incr").doesNotContain("Full");
        folder.requireRestores(between);

        history.addUser();
        Path second = temp.resolve("second");
        folder.require(
                "prune",
                "--set-retention",
                "--garbage-collection-policy=LimitBased",
                "--max-backups=1",
                "--delta-snapshot-retention-period=0s");
        assertThat(once(
                        0,
                        "--garbage-collection-period=1m",
                        "--secondary-backup-sync-enabled",
                        "--secondary-store-folder=" + second))
                .containsSubsequence("users or roles changed", "saved v2/Full", "verified", "deleted old backups");
        assertThat(objects(second, "Full")).hasSize(1).isEqualTo(objects(folder.store(), "Full"));
        assertThat(temp.resolve("temp")).isEmptyDirectory();
    }

    @Test
    void aLimitPacesTheSnapshot() throws Exception {
        RandomHistory.Moment only = history.steps(1);
        long bytesPerSecond = history.client().status().orThrow().getDbSize() / 2;
        try (EmbeddedWriter writer = new EmbeddedWriter(folder, address, "--etcd-snapshot-limit=" + bytesPerSecond)) {
            writer.await(BackupEvent.Saved.class, _ -> true);
            // Two seconds, less the tenth of a second that a limit grants at once.
            assertThat(writer.events(BackupEvent.Saved.class).getFirst().nanos())
                    .isGreaterThan(1_800_000_000L);
        }
        folder.requireRestores(only);
    }

    @Test
    void aFreshClusterWithTheSameIdAndAHigherRevisionIsRefusedUntilItIsAccepted() throws Exception {
        history.steps(1);
        once(0);
        member.wipe();
        start(Needs.etcd37());
        history.steps(1);
        RandomHistory.Moment last = history.steps(1);
        assertThat(once(1))
                .containsOnlyOnce("revision 2 differs from the stored one")
                .contains("etcdbrctl accept --timeline 2");
        folder.requireHonest(1);
        folder.require("accept", "--timeline=2");
        once(0);
        folder.requireHonest(2);
        folder.requireRestores(last, "--latest");
    }

    @Test
    void aDamagedDeltaFailsTheScheduledVerificationAndCausesABase() throws Exception {
        once(0);
        RandomHistory.Moment last = history.steps(1);
        once(0);
        String delta = objects(folder.store(), "Incr").getFirst();
        Path file = folder.store().resolve("v2").resolve(delta);
        MemberDamage.flip(file, Files.size(file) / 2, 1);
        Instant due = Instant.now().plusSeconds(1);
        Waiting.until(
                "the schedule", EmbeddedWriter.PATIENCE, () -> Instant.now().isAfter(due));
        assertThat(once(1, "--verification-schedule=@every 1s"))
                .containsSubsequence("failed to verify", delta, "saved v2/Full", "verified");
        folder.requireRestores(last, "--latest");
    }

    @Test
    void deltasGoOnWhileABaseIsStuckAndTheirTimesSelectRevisions() throws Exception {
        try (EmbeddedWriter writer = new EmbeddedWriter(folder, address)) {
            writer.await(BackupEvent.Verified.class, _ -> true);
            writer.store().inject(FaultyStore.Fault.SLOW, name -> name.startsWith("v2/Full"), 1);
            history.addUser();
            writer.settle();
            writer.store().awaitHits(1);
            RandomHistory.Moment first = history.steps(1);
            writer.await(BackupEvent.Fresh.class, fresh -> fresh.revision() == first.revision());
            Instant between = Instant.now();
            history.steps(1);
            writer.settle();
            writer.store().heal();
            folder.requireRestores(first, "--to-time=" + between);
        }
    }

    @Test
    void aFinalBaseIsTakenOnceAndTheNextWriterTakesAnother() throws Exception {
        try (EmbeddedWriter writer = new EmbeddedWriter(folder, address)) {
            long revision = history.steps(1).revision();
            Item base = writer.full(true);
            assertThat(base.path()).endsWith(".final");
            assertThat(base.last()).isEqualTo(revision);
            assertThat(writer.full(true)).isEqualTo(base);
            assertThat(writer.backup().delta()).isNull();
        }
        assertThat(once(0)).contains("saved v2/Full");
    }

    @Test
    void aLoginComesFromAFileAndItsAbsenceIsExplained() throws Exception {
        once(0);
        for (String words : List.of("user add root:s3cret", "user grant-role root root", "auth enable")) {
            if (words.startsWith("auth")) once(0);
            Needs.etcd37().etcdctl(address, words.split(" ", -1));
        }
        assertThat(once(1)).contains("--etcd-username");
        Files.writeString(temp.resolve("password"), "\uFEFFs3cret\r\n \r\n");
        assertThat(once(0, "--etcd-username=root", "--etcd-password-file=password"))
                .contains("users or roles changed")
                .doesNotContain("s3cret");
    }

    @Test
    void theRealProgramsBucketIsContinued() throws Exception {
        Path recorded = SharedFolder.file("golden/backup/buckets/gzip-3.7/etcd-main");
        member.wipe();
        Directories.copy(recorded, folder.store());
        // By way of a file, the member is like the one that was backed up.
        String file = "--snapshot-file=" + temp.resolve("last.db");
        folder.require("compact", file);
        folder.run(
                        "restore",
                        List.of(file, "--data-dir=" + member.dataDir(), "--bump-revision=0", "--mark-compacted=false"))
                .output();
        Directories.delete(folder.store().resolve("binnacle"));
        start(Needs.etcd37());
        RandomHistory.Moment next = history.steps(1);
        history.steps(1);
        assertThat(once(0)).contains("saved v2/Incr");
        folder.requireHonest(1);
        folder.requireRestores(next);
    }

    @Test
    void withoutDeltasBasesFollowTheSchedule() throws Exception {
        try (EmbeddedWriter writer =
                new EmbeddedWriter(folder, address, "--delta-snapshot-period=0", "--schedule=@every 1s")) {
            writer.await(BackupEvent.Saved.class, _ -> true);
            long revision = history.steps(1).revision();
            writer.await(BackupEvent.Verified.class, verified -> verified.revision() == revision);
        }
        assertThat(objects(folder.store(), "Incr")).isEmpty();
    }

    @Test
    void aScheduleWithoutANextDateTakesOneBaseAndEnds() throws Exception {
        once(0);
        ToolRun run = folder.run(
                "snapshot", folder.writerFlags(address, "--delta-snapshot-period=0s", "--schedule=0 0 31 2 *"));

        assertThat(run.exit()).isOne();
        assertThat(run.stderr()).containsSubsequence("saved full snapshot at", "verified", "has no next date");
        assertThat(once(0, "--full")).contains("saved v2/Full");
    }

    @Test
    void changesThatWaitForTheStoreOutliveTheCluster() throws Exception {
        try (EmbeddedWriter writer = new EmbeddedWriter(folder, address)) {
            writer.settle();
            writer.store().inject(FaultyStore.Fault.AWAY, name -> name.startsWith("v2/Incr"), Integer.MAX_VALUE);
            RandomHistory.Moment last = history.steps(1);
            assertThatThrownBy(writer.backup()::delta).hasMessageContaining("connection refused");
            member.wipe();
            writer.store().heal();
            writer.await(
                    BackupEvent.Saved.class, saved -> !saved.object().name().base());
            folder.requireRestores(last, "--latest");
        }
    }

    @LongTest
    @ParameterizedTest
    @ValueSource(strings = {"3.5", "3.6"})
    void olderServersAreBackedUpAcrossACompactionAtTheLastStoredRevision(String version) throws Exception {
        member.wipe();
        start(version.equals("3.5") ? Needs.etcd35() : Needs.etcd36());
        long stored = history.steps(20).revision();
        once(0);
        history.compact(stored);
        List<RandomHistory.Moment> moments = List.of(history.largeValues(), history.steps(20));
        assertThat(once(0)).doesNotContain("Full");
        for (RandomHistory.Moment moment : moments) folder.requireRestores(moment);
    }

    @LongTest
    @Test
    void sigtermStoresTheLastChangesAndAKilledRunsFilesAreSweptAway() throws Exception {
        for (boolean kill : new boolean[] {true, false}) {
            Process process = folder.start(
                    "snapshot", folder.writerFlags(address, "--delta-snapshot-period=1h", "--log-level=5"));
            try {
                Waiting.untilText("is complete", EmbeddedWriter.PATIENCE, folder::log);
                if (kill) continue;
                RandomHistory.Moment last = history.steps(1);
                process.destroy();
                assertThat(process.waitFor()).as(folder.log()).isZero();
                folder.requireRestores(last, "--latest");
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
        assertThat(temp.resolve("temp")).isEmptyDirectory();
    }
}
