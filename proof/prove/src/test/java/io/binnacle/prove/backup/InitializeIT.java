package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.archive.Archive;
import io.binnacle.archive.BaseFile;
import io.binnacle.archive.TimelineStart;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcdbrctl.fixture.PodBackups;
import io.binnacle.objects.FolderStore;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Texts;
import io.binnacle.restore.Database;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code initialize} on directories that real etcd wrote. The differences from the recording are in docs/compat.md. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InitializeIT {
    /** The exit code and what becomes of the directory, where etcd-backup-restore crashes, overlooks or deletes. */
    private static final Map<String, String> DIFFERENCES = Map.of(
            "db-cut", "0 restored",
            "db-cut-full", "0 restored",
            "wal-cut", "0 restored",
            "bucket-empty", "1 unchanged",
            "prefix-ending-in-v1", "0 restored");

    private Path home = Path.of("");
    private String log = "";

    /**
     * Leaves directories at revisions 11 (older), 21 (3.5) and 31 (newer), and a backup at 21. The cluster "recreated"
     * has the same id and other values. Another cluster has two members, and is at 11 (founder) and 21 (3.7).
     */
    @BeforeAll
    void writeHistory(@TempDir Path temp) throws IOException {
        home = temp;
        try (Pod pod = new Pod(home, 0, Needs.etcd35().server())) {
            grow(pod, "recreated", "other-value");
            Directories.delete(pod.dataDir);
            for (String state : List.of("older", "3.5", "newer")) grow(pod, state, "stored-value");
        }
        try (Pod pod = new Pod(home, 1)) {
            for (String state : List.of("founder", "3.7")) grow(pod, state, "stored-value");
        }
    }

    private void grow(Pod pod, String state, String value) throws IOException {
        pod.launch(pod.ownConfig(List.of(pod)));
        if (state.equals("older")) backUp(pod, "chain");
        if (state.equals("founder")) {
            pod.client()
                    .addLearner("http://127.0.0.1:" + ServerSetup.freePort())
                    .orThrow();
        }
        for (int put = 0; put < 10; put++) pod.put("key-" + put, value);
        if (state.equals("3.5")) List.of("bucket", "chain").forEach(store -> backUp(pod, store));
        if (state.equals("3.7")) backUp(pod, "grown");
        pod.member().stop();
        MemberDamage.cut(MemberDamage.log(pod.dataDir), 1 << 16); // the rest is preallocated
        Directories.copy(pod.dataDir, home.resolve(state));
    }

    private void backUp(Pod pod, String store) {
        assertThat(run(pod, "snapshot", "--once", "--endpoints=" + pod.clientUrl(), "--store=" + home.resolve(store)))
                .as(log)
                .isZero();
    }

    private @Nullable Integer run(Pod pod, String... words) {
        RunningTool tool = pod.run(List.of(words));
        Integer exit = tool.await(Pod.PATIENCE);
        log = tool.errors();
        return exit;
    }

    /** A stopped member with its own copy of the bucket. */
    private Pod stopped(String state) throws IOException {
        return stopped(state, "bucket");
    }

    private Pod stopped(String state, String store) throws IOException {
        Pod pod = new Pod(Files.createTempDirectory(home, "case"), 0);
        Files.writeString(pod.configFile(), pod.sharedConfig(List.of(pod)));
        if (!state.isEmpty()) Directories.copy(home.resolve(state), pod.dataDir);
        Directories.copy(home.resolve(store), Files.createDirectories(bucket(pod)));
        return pod;
    }

    private static Path bucket(Pod pod) {
        return pod.folder.resolve("dev1/etcd-main");
    }

    /** Returns the exit code and what became of the directory, after checking that no file was lost. */
    private String initialize(Pod pod, String... flags) throws IOException {
        Set<Bytes> before = contents(pod.dataDir.resolve("member"));
        Stream<String> usual = Stream.of(
                "initialize",
                "--endpoints=" + pod.clientUrl(),
                "--data-dir=" + pod.dataDir,
                "--store-folder=" + pod.folder,
                "--store-prefix=dev1/etcd-main");
        Integer exit = run(pod, Stream.concat(usual, Stream.of(flags)).toArray(String[]::new));
        assertThat(contents(pod.dataDir).containsAll(before))
                .as("all files are kept")
                .isTrue();
        Set<Bytes> after = contents(pod.dataDir.resolve("member"));
        if (after.isEmpty()) return exit + " missing";
        if (after.equals(before)) return exit + " unchanged";
        try (Database restored = Database.open(MemberDamage.database(pod.dataDir))) {
            assertThat(restored.lastChange(Long.MAX_VALUE, key -> !key.isEmpty()))
                    .isEqualTo(21);
            assertThat(restored.facts().compactRevision()).isGreaterThanOrEqualTo(2_000_000_000L);
        }
        return exit + " restored";
    }

    private static Set<Bytes> contents(Path directory) throws IOException {
        Set<Bytes> contents = new HashSet<>();
        if (!Files.exists(directory)) return contents;
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    contents.add(Bytes.of(in.readNBytes(1 << 20)));
                }
            }
        }
        return contents;
    }

    @TestFactory
    List<DynamicTest> everyDirectoryFaresAsRecorded() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String line : Files.readAllLines(SharedFolder.file("golden/backup/initialize/cases.jsonl"))) {
            JsonNode row = Texts.json(line);
            String name = row.get("case").asText();
            tests.add(DynamicTest.dynamicTest(name, () -> {
                boolean byAge = name.endsWith("-than-the-backup");
                Pod pod = stopped(
                        byAge ? name.substring(0, 5) : row.get("etcd").asText().substring(0, 3));
                damage(name, pod);
                String recorded = row.get("exit") + " " + row.get("dataDir").asText();
                String outcome =
                        initialize(pod, "--validation-mode=" + row.get("mode").asText());
                assertThat(outcome).as(log).isEqualTo(DIFFERENCES.getOrDefault(name, recorded));
                Directories.delete(pod.folder);
            }));
        }
        return tests;
    }

    private void damage(String name, Pod pod) throws IOException {
        Path database = MemberDamage.database(pod.dataDir);
        switch (name) {
            case "killed-without-warning" ->
                Files.copy(MemberDamage.database(home.resolve("older")), database, StandardCopyOption.REPLACE_EXISTING);
            case "missing" -> Directories.delete(pod.dataDir);
            case "empty-directory" -> Directories.delete(pod.dataDir.resolve("member"));
            case "no-wal-directory", "prefix-ending-in-v1" -> Directories.delete(pod.dataDir.resolve("member/wal"));
            case "no-snap-directory" -> Directories.delete(pod.dataDir.resolve("member/snap"));
            case "no-db" -> Files.delete(database);
            case "db-empty" -> MemberDamage.cut(database, 0);
            case "db-cut", "db-cut-full" -> MemberDamage.cut(database, 12_288);
            case "db-metas-zeroed" -> MemberDamage.write(database, 0, new byte[8192]);
            case "value-bit-flipped" -> MemberDamage.flipBitOf(database, "stored-value");
            case "wal-bit-flipped", "wal-bit-flipped-sanity" -> MemberDamage.flipLogBit(pod.dataDir);
            case "wal-cut" -> MemberDamage.cut(MemberDamage.log(pod.dataDir), 1000);
            case "wal-files-missing" -> Files.delete(MemberDamage.log(pod.dataDir));
            case "wrong-volume" -> Files.writeString(pod.folder.resolve("safe_guard"), "shoot--other");
            case "no-pod-namespace-valid" -> pod.environment.remove("POD_NAMESPACE");
            case "bucket-empty" -> {
                Directories.delete(bucket(pod));
                damage("no-wal-directory", pod);
            }
            default -> assertThat(name).matches("valid.*|written-by.*|.*-than-the-backup");
        }
    }

    @Test
    void anUnreachableStoreStopsAnEmptyMemberButNotASoundOne() throws IOException {
        for (String state : List.of("", "3.5")) {
            Pod pod = stopped(state);
            Directories.delete(bucket(pod));
            Files.createSymbolicLink(bucket(pod), bucket(pod));
            assertThat(initialize(pod, "--empty-start=always"))
                    .as(log)
                    .isEqualTo(state.isEmpty() ? "1 missing" : "0 unchanged");
        }
    }

    @Test
    void withoutABackupTheOperatorDecidesOnAnEmptyStart() throws IOException {
        Pod pod = stopped("3.5");
        damage("bucket-empty", pod);
        pod.environment.put("ETCDBRCTL_EMPTY_START", "always");
        assertThat(initialize(pod)).isEqualTo("0 missing");
        assertThat(initialize(pod, "--empty-start=never")).isEqualTo("1 missing");
    }

    @Test
    void aJournalWithoutItsObjectsShowsThatABackupWasExpected() throws IOException {
        Pod pod = stopped("");
        Directories.delete(bucket(pod).resolve("v2"));
        assertThat(initialize(pod)).as(log).isEqualTo("1 missing");
    }

    @Test
    void aLogInItsOwnDirectoryIsFoundThroughTheConfiguration() throws IOException {
        Pod pod = stopped("3.5");
        Path wal = Files.move(pod.dataDir.resolve("member/wal"), pod.folder.resolve("wal"));
        Files.writeString(pod.configFile(), pod.sharedConfig(List.of(pod)) + "wal-dir: " + wal);
        assertThat(initialize(pod)).as(log).isEqualTo("0 unchanged");
        damage("no-db", pod);
        assertThat(initialize(pod)).as(log).isEqualTo("0 restored");
        assertThat(initialize(pod)).as(log).isEqualTo("0 unchanged");
    }

    @Test
    void aDeliberateRestoreOfThePastIsNotUndone() throws IOException {
        Pod pod = stopped("");
        assertThat(run(pod, "restore", "--store-folder=" + bucket(pod), "--data-dir=" + pod.dataDir, "--to-revision=5"))
                .as(log)
                .isZero();
        assertThat(initialize(pod)).as(log).isEqualTo("0 unchanged");
    }

    @Test
    void aMemberOfSeveralWithoutAQuorumStartsEmptyOnlyIfThereIsNoBackup() throws IOException {
        Pod pod = stopped("");
        Files.writeString(pod.configFile(), pod.sharedConfig(List.of(pod, new Pod(home, 2))));
        assertThat(initialize(pod, "--etcd-connection-timeout=50ms")).isEqualTo("1 missing");
        assertThat(log).contains("no quorum");
        Directories.delete(bucket(pod));
        assertThat(initialize(pod, "--etcd-connection-timeout=50ms")).as(log).isEqualTo("0 missing");
    }

    @Test
    void aFounderThatNamesOnlyItselfIsStillOneOfSeveral() throws IOException {
        Pod pod = stopped("founder", "grown");
        assertThat(initialize(pod)).as(log).isEqualTo("0 unchanged");
        damage("db-metas-zeroed", pod); // the log still tells
        assertThat(initialize(pod)).as(log).isEqualTo("1 unchanged");
        pod = stopped("founder", "grown");
        damage("wal-bit-flipped", pod); // and so does the database
        assertThat(initialize(pod, "--empty-start=always")).as(log).isEqualTo("1 unchanged");
        assertThat(log).contains("shows 2 members", "etcdctl member remove", "etcdbrctl restore");
    }

    @Test
    void aBlankMemberOfSeveralIsRestoredAloneOnlyIfItsClusterWasScaledDown() throws IOException {
        Pod pod = stopped("");
        try (Archive archive = archive(pod)) {
            archive.recordMembers(archive.branchSettings().clusterId(), 3);
        }
        Files.writeString(pod.configFile(), pod.ownConfig(List.of(pod)));
        assertThat(initialize(pod)).as(log).isEqualTo("1 missing");
        assertThat(log).contains("shows 3 members");
        Files.writeString(pod.configFile(), pod.sharedConfig(List.of(pod)));
        assertThat(initialize(pod, "--etcd-connection-timeout=50ms")).as(log).isEqualTo("0 restored");
    }

    private static Archive archive(Pod pod) {
        return new Archive(new FolderStore(bucket(pod)), Archive.Settings.plain());
    }

    @Test
    void withoutARecordedSizeTheBaseShowsTheMembers() throws IOException {
        Pod pod = stopped("", "grown");
        Directories.delete(bucket(pod).resolve("binnacle"));
        Files.writeString(pod.configFile(), pod.ownConfig(List.of(pod)));
        assertThat(initialize(pod)).as(log).isEqualTo("1 missing");
        assertThat(log).contains("shows 2 members");
    }

    @Test
    void anotherClustersBackupReplacesNeitherSoundNorDamagedData() throws IOException {
        Pod pod = stopped("older", "grown"); // the same keys and values
        assertThat(initialize(pod)).as(log).isEqualTo("1 unchanged");
        assertThat(log).contains("of cluster", "--keep-data", "etcdbrctl restore");
        assertThat(initialize(pod, "--keep-data")).as(log).isEqualTo("0 unchanged");
        damage("no-db", pod);
        assertThat(initialize(pod, "--keep-data")).as(log).isEqualTo("1 unchanged");
    }

    @ParameterizedTest
    @CsvSource({"recreated, bucket, 1 unchanged", "recreated, chain, 1 unchanged", "older, chain, 0 restored"})
    void soundDataIsReplacedOnlyByItsOwnContinuation(String state, String store, String outcome) throws IOException {
        Pod pod = stopped(state, store);
        assertThat(bucket(pod).resolve("v2").toFile().list((_, name) -> name.startsWith("Incr")))
                .hasSize(store.equals("chain") ? 1 : 0);
        assertThat(initialize(pod)).as(log).isEqualTo(outcome);
    }

    @Test
    void anUndoneRestoreStaysUndone() throws IOException {
        Pod pod = stopped("older");
        assertThat(initialize(pod)).as(log).isEqualTo("0 restored");
        Directories.delete(pod.dataDir);
        Directories.copy(home.resolve("older"), pod.dataDir);
        assertThat(initialize(pod)).as(log).isEqualTo("1 unchanged");

        pod = stopped("3.5");
        try (Archive archive = archive(pod)) { // the restored cluster kept its id, and went on in a timeline of its own
            var base = new BaseFile(MemberDamage.database(home.resolve("newer")), false, 31, Instant.now(), false);
            long id = archive.branchSettings().clusterId();
            var restored = new TimelineStart(archive.catalog().tree(), new TimelineStart.Own(0), id, 0, 0, "restored");
            archive.beginTimeline(restored, base, Observation.NONE);
        }
        assertThat(initialize(pod)).as(log).isEqualTo("1 unchanged");
        pod.environment.put("ETCDBRCTL_KEEP_DATA", "true");
        assertThat(initialize(pod)).as(log).isEqualTo("0 unchanged");
    }

    @Test
    void aMemberDoesNotGiveUpItsDataForAnotherRunningCluster() throws IOException {
        Pod pod = stopped("3.5");
        try (Pod stranger = new Pod(Files.createTempDirectory(home, "case"), 1)) {
            stranger.launch(stranger.ownConfig(List.of(stranger)));
            stranger.put("key", "value");
            Files.writeString(pod.configFile(), pod.sharedConfig(List.of(pod, stranger)));
            assertThat(initialize(pod)).as(log).isEqualTo("1 unchanged");
            assertThat(log).contains("refusing to join");
        }
    }

    @Test
    void theSecondaryStoreStandsInForAnEmptyFirstOneButNotForOneThatIsAway() throws IOException {
        Pod pod = stopped("");
        String second = "--secondary-store=" + Files.move(bucket(pod), pod.folder.resolve("second"));
        Files.createSymbolicLink(bucket(pod), bucket(pod));
        assertThat(initialize(pod, second)).as(log).isEqualTo("1 missing");
        Files.delete(bucket(pod));
        assertThat(initialize(pod, second)).as(log).isEqualTo("0 restored");
    }

    @Test
    void noMemberStartsEmptyWhileTheSecondaryStoreCannotBeAsked() throws IOException {
        Pod pod = stopped("");
        Directories.delete(bucket(pod));
        String withoutCredentials =
                "--secondary-store=s3://bucket --secondary-store-endpoint-override=" + pod.clientUrl();
        for (String flags :
                List.of("--secondary-store=" + pod.configFile(), withoutCredentials, "--secondary-store-container=b")) {
            assertThat(initialize(pod, flags.split(" (?=--)", -1))).as(log).isEqualTo("1 missing");
        }
        assertThat(initialize(pod, "--secondary-store=empty")).as(log).isEqualTo("0 missing");
    }

    @Test
    void theGuardStaysOnAVolumeWhoseRootIsTheDataDirectory() throws IOException {
        Pod pod = stopped("3.5");
        Files.createSymbolicLink(pod.dataDir, Files.move(pod.dataDir, pod.folder.resolve("volume")));
        List<String> line = List.of("initialize", "--endpoints=" + pod.clientUrl(), "--data-dir=" + pod.dataDir);
        assertThat(pod.run(line).await(Pod.PATIENCE)).isZero();
        assertThat(pod.folder.resolve("volume/safe_guard")).hasContent("shoot--test");
    }

    @Test
    void compactRenewsTheFullLease() throws IOException {
        Pod pod = stopped("");
        Path bucket = pod.folder.resolve("invented");
        PodBackups.write(bucket);
        try (LeaseApi api = new LeaseApi(pod)) {
            assertThat(run(pod, "compact", "--store-folder=" + bucket, "--enable-snapshot-lease-renewal"))
                    .as(log)
                    .isZero();
            assertThat(api.lease("full-snapshot-revisions")
                            .at("/spec/holderIdentity")
                            .asText())
                    .isEqualTo("136");
        }
    }
}
