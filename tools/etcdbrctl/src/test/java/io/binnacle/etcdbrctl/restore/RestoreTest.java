package io.binnacle.etcdbrctl.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.luben.zstd.Zstd;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.archive.Archive;
import io.binnacle.archive.BaseFile;
import io.binnacle.archive.History;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.fixture.PodBackups;
import io.binnacle.io.DataLayout;
import io.binnacle.io.SystemDisk;
import io.binnacle.objects.FaultyStore;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import io.binnacle.restore.DataDirectory;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.toolkit.restore.RestorePoint;
import io.binnacle.wal.WalContents;
import io.binnacle.wal.WalReading;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores the {@link PodBackups}. */
final class RestoreTest {
    private static final String TWO = "restore --initial-cluster a=http://127.0.0.1:1,b=http://127.0.0.1:2 ";
    private static final String A = TWO + "-d a --name a --initial-advertise-peer-urls http://127.0.0.1:1 ";
    private static final String B = TWO + "-d b --name b --initial-advertise-peer-urls http://127.0.0.1:2 ";

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Site site;

    RestoreTest(@TempDir Path temp) throws IOException {
        site = Site.withPodBackups(temp);
    }

    private void assertRestored(long revision) throws IOException {
        site.assertRestored("d", revision, PodBackups.hashKv(revision, 0, site.root));
    }

    @Test
    void aRestoreThatIsStoppedAfterEveryStepNeedsNoObjectTwice() throws IOException {
        FaultyStore store = new FaultyStore(site.store());
        Set<String> used = new HashSet<>();
        store.inject(FaultyStore.Fault.AWAY, used::contains, Integer.MAX_VALUE);
        killAt(store, "\"phase\":\"base\"");
        for (Item item : RestorePoint.LATEST.planTarget(site.archive()).items()) {
            killAt(store, "\"revision\":" + item.last() + ",");
            used.add(item.path());
        }
        killAt(store, "\"phase\":\"writing\"");
        killAt(store, "\"phase\":\"installing\"");
        assertThat(site.restore(store, null, 0, _ -> {}).latest()).isPresent();
        assertRestored(136);
        assertThat(new SystemDisk().list(site.root.resolve("d"))).containsExactly("member");
    }

    private void killAt(ObjectStore store, String sign) {
        Restore restore = site.restore(store, null, 0, progress -> {
            if (progress.json().contains(sign)) throw new Killed();
        });
        assertThatThrownBy(restore::latest).isInstanceOf(Killed.class);
        assertThat(new DataDirectory(site.root.resolve("d")).isRestoreUnfinished())
                .isTrue();
    }

    @Test
    void workLeftByAnotherTargetIsCutBack() throws IOException {
        killAt(site.store(), "\"revision\":108,");
        site.run("restore -d d --to-revision 60 --bump-revision 0").json();
        assertRestored(60);
    }

    @Test
    void membersRestoredApartHaveTheSameEntriesInAHighTerm() throws IOException {
        site.run(A).json();
        site.run(B).json();
        assertThat(log("a").entries()).hasSize(2).isEqualTo(log("b").entries());
        assertThat(log("a").entries().getLast().term()).isOne();
        assertThat(Math.min(term("a"), term("b")))
                .as("after months of elections")
                .isGreaterThan(5_000_000);
    }

    @Test
    void theTermPassesThatOfAnEarlierRestoreWhoseClockWasAhead() throws IOException {
        Instant ahead = Instant.now().plus(Duration.ofDays(1));
        Archive.Settings plain = Archive.Settings.plain();
        new Archive(site.store(), new Archive.Settings(plain.codec(), plain.keys(), "", () -> ahead))
                .restored(RestorePoint.LATEST.planTarget(site.archive()), 136, 1);
        long reached = ahead.toEpochMilli() + 100;
        for (int again = 0; again < 2; again++) {
            site.run("restore -d d").json();
            assertThat(term("d")).as("the term of a later restore").isGreaterThan(reached);
            reached = term("d") + 100;
        }
    }

    private WalContents log(String dataDir) throws IOException {
        Path wal = site.root.resolve(dataDir).resolve(DataLayout.WAL);
        return WalReading.readOnly(new SystemDisk(), wal, new WalSnapshot(0, 0, null), entry -> entry);
    }

    private long term(String dataDir) throws IOException {
        return Check.present(log(dataDir).state()).term();
    }

    @Test
    void aSeparateLogIsReplacedAndCannotBeForgotten() throws IOException {
        site.run("restore -d d --wal-dir logs/wal").json();
        assertThat(site.run("restore -d d").failure()).contains("--wal-dir");
        assertThat(site.run("restore -d d --wal-dir .").failure()).contains("must neither hold");
        Path stale = Files.createFile(site.root.resolve("logs/wal/stale.wal"));
        site.run("restore -d d --wal-dir logs/wal").json();
        assertThat(stale).doesNotExist();
        assertThat(site.root.resolve("logs/wal")).isDirectoryContaining("glob:**0.wal");
        assertThat(site.root.resolve("logs")).isDirectoryRecursivelyContaining("glob:**/wal.quarantine-*/stale.wal");
    }

    @Test
    void aLostLogIsRefusedWithTheFlagThatGoesOn() throws IOException {
        site.run("restore -d d").json();
        Path log = site.root.resolve("d/member/wal");
        new SystemDisk().deleteTree(log);
        assertThat(site.run("restore -d d").failure()).contains("if the log is lost, add --wal-dir " + log);
        site.run("restore -d d --wal-dir " + log).json();
        assertThat(log).isDirectoryContaining("glob:**0.wal");
    }

    @Test
    void anEmptiedClustersTimelineIsRestoredOnlyByName() throws IOException {
        Archive archive = site.archive();
        Path file = site.root.resolve("base");
        archive.reader().readBase(RestorePoint.LATEST.planTarget(archive).base(), file, false, _ -> {});
        archive.adopt();
        BaseFile smaller = new BaseFile(file, false, 22, Instant.now().plus(Duration.ofDays(1)), false);
        archive.beginTimeline(History.inTrunk(archive, 7, "emptied"), smaller, Observation.NONE);
        assertThat(site.run("restore -d d").failure()).contains("--timeline 1");
        assertThat(site.root.resolve("d")).doesNotExist();
        assertThat(site.run("log").err()).contains("emptied or another cluster");
        assertThat(site.run("restore -d d --timeline 1").number("revision")).isEqualTo(136);
        assertThat(site.run("restore --dry-run --timeline 2").number("revision"))
                .isEqualTo(22);
    }

    @Test
    void theSecondaryStoreServesARestoreButDoesNotSatisfyAVerification() throws IOException {
        Site copy = Site.withPodBackups(site.root.resolve("copy"));
        String secondary = " --secondary-store " + copy.container.resolve("etcd-main");
        Path delta = site.file("etcd-main/" + PodBackups.LAST_DELTA);
        byte[] bytes = Files.readAllBytes(delta);
        bytes[100] ^= 1;
        Files.write(delta, bytes);
        assertThat(site.run("restore --dry-run" + secondary).number("revision")).isEqualTo(136);
        assertThat(site.run("verify" + secondary).failure()).contains("Incr-00000123");
        new SystemDisk().deleteTree(site.container.resolve("etcd-main"));
        for (String command : List.of("restore -d d", "diff 64 65", "log")) {
            Site.Run run = site.run(command + secondary);
            assertThat(run.json()).isNotEmpty();
            assertThat(run.err()).contains("holds no backup; using");
        }
    }

    @Test
    void commandsThatOnlyLookLeaveTheStoreAsItIs() throws IOException {
        List<StoredObject> objects = site.store().list("", "");
        for (String command : List.of("log --since 1", "diff 22 latest", "verify --level hashes")) {
            site.run(command).json();
        }
        assertThat(site.store().list("", "")).isEqualTo(objects);
        assertThat(site.root.resolve("temp")).isEmptyDirectory();
    }

    @Test
    void readOnlyCredentialsSuffice() throws IOException {
        FaultyStore store = new FaultyStore(site.store());
        store.inject(FaultyStore.Fault.READ_ONLY);
        site.restore(store, null, 0, _ -> {}).latest();
        assertRestored(136);
        assertThat(site.warnings.toString()).contains("without protection", "not recorded");
    }

    @Test
    void eachBumpPassesTheLastAndTheOldDataIsKept() throws IOException {
        assertThat(site.run("restore -d d").number("startRevision")).isEqualTo(2_000_000_000L);
        Site.Run second = site.run("restore -d d --to-revision 40");
        assertThat(second.number("compactRevision")).isEqualTo(4_000_000_000L);
        assertThat(DatabaseFacts.read(site.database("d")).revision()).isEqualTo(4_000_000_000L);
        assertThat(DatabaseFacts.read(
                                site.database(second.json().at("/oldData/0").asText()))
                        .revision())
                .isEqualTo(2_000_000_000L);
        Site other = new Site(site.root.resolve("other"));
        PodBackups.writePlain(other.file("etcd-main"));
        assertThat(other.run("restore --dry-run").number("compactRevision")).isEqualTo(2_000_000_000L);
        assertThat(other.run("restore --dry-run --bump-revision 0").number("startRevision"))
                .isEqualTo(5);
        assertThat(other.run("restore --dry-run --mark-compacted=false").failure())
                .contains("--bump-revision 0");
    }

    @Test
    void membersGetTheSameDatabaseOrAnotherClusterId() throws IOException {
        JsonNode first = site.run(A).json();
        assertThat(site.run(B).json().get("clusterId")).isEqualTo(first.get("clusterId"));
        site.run(TWO + "--all-members -d all " + first.get("planFlags").asText())
                .json();
        for (String other : List.of("b", "all/a.etcd", "all/b.etcd")) {
            assertThat(site.database(other)).hasSameBinaryContentAs(site.database("a"));
            assertThat(Files.getPosixFilePermissions(site.database(other)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        JsonNode earlier = site.run(B + "--dry-run --to-revision 135 --bump-revision 1999999865")
                .json();
        assertThat(earlier.get("startRevision")).isEqualTo(first.get("startRevision"));
        assertThat(earlier.get("clusterId")).isNotEqualTo(first.get("clusterId"));
    }

    @Test
    void theSameCommandOnEveryHostAgreesAndEachFurtherRestoreRisesAtOnce() throws IOException {
        String three = "restore --initial-cluster a=http://127.0.0.1:1,b=http://127.0.0.1:2,c=http://127.0.0.1:3";
        assertThat(site.run("restore -d trial").number("startRevision")).isEqualTo(2_000_000_000L);
        assertThat(site.run(three + " --all-members -d all").number("startRevision"))
                .isEqualTo(4_000_000_000L);
        for (long start : List.of(6_000_000_000L, 8_000_000_000L)) { // on new disks, and with no backup in between
            Set<JsonNode> ids = new HashSet<>();
            for (String name : List.of("a", "b", "c")) {
                Site.Run run = site.run(three + " --name " + name + " -d " + name + start);
                assertThat(run.number("startRevision")).isEqualTo(start);
                assertThat(run.json().has("otherMembers")).isEqualTo(!name.equals("c"));
                assertThat(run.json().has("planFlags")).isEqualTo(!name.equals("c"));
                ids.add(run.json().get("clusterId"));
            }
            assertThat(ids).hasSize(1);
        }
    }

    @Test
    void onlyAnotherMemberOfTheSameClusterJoinsARestore() throws IOException {
        assertThat(site.run("restore -d trial").number("startRevision")).isEqualTo(2_000_000_000L);
        assertThat(site.run(A).number("startRevision")).isEqualTo(4_000_000_000L);
        assertThat(site.run(A).number("startRevision")).isEqualTo(6_000_000_000L);
        assertThat(site.run(B + "--initial-cluster-token other").number("startRevision"))
                .isEqualTo(8_000_000_000L);
    }

    @Test
    void thePrintedCommandJoinsTheSameClusterOrLeavesTheOldDataAlone() throws IOException {
        JsonNode first = site.run(TWO + "--name a -d a.etcd --to-revision 60 --leases drop")
                .json();
        assertThat(first.get("otherMembers")).hasSize(1);
        String printed = first.at("/otherMembers/0/command").asText().replaceFirst("^etcdbrctl ", "");
        assertThat(site.run(printed).json().get("clusterId")).isEqualTo(first.get("clusterId"));
        assertThat(site.database("b.etcd")).hasSameBinaryContentAs(site.database("a.etcd"));

        int recorded = site.archive().catalog().restores().size();
        for (String other :
                List.of("--to-revision 59", "--bump-revision 7", "--initial-cluster b=http://127.0.0.1:2")) {
            assertThat(site.run(printed + " " + other).failure()).contains("would found cluster");
        }
        assertThat(site.database("b.etcd")).hasSameBinaryContentAs(site.database("a.etcd"));
        assertThat(site.archive().catalog().restores()).hasSize(recorded);
    }

    @Test
    void theRevisionPassesThatOfTheReplacedDataWhichNoStoreKnows() throws IOException {
        site.run("compact --to-revision 22 --snapshot-file saved.db").json();
        for (long start : List.of(2_000_000_000L, 4_000_000_000L)) {
            assertThat(site.run("restore -d d --snapshot-file saved.db").number("startRevision"))
                    .isEqualTo(start);
        }
    }

    @Test
    void onlyARestoreThatAsksForTheInstalledMemberReplacesIt() throws IOException {
        String onHost = TWO + "--host-root host ";
        assertThat(site.run(onHost + "--accept").failure()).contains("give its --data-dir");
        Path settings =
                Files.createDirectories(site.root.resolve("host/etc/etcd")).resolve("etcd.env");
        Files.writeString(settings, "#ETCD_NAME=b\nETCD_NAME=\"a\"\nETCD_WAL_DIR=/logs/a\n");

        site.run("restore --host-root host").json();
        site.run(onHost + "--name b").json();
        assertThat(site.root.resolve("host/var")).doesNotExist();

        assertThat(site.run(onHost + "--accept")
                        .json()
                        .at("/otherMembers/0/command")
                        .asText())
                .contains("--name=b")
                .doesNotContain("-dir=");
        assertThat(site.database("host/var/lib/etcd")).exists();
        assertThat(site.root.resolve("host/logs/a")).isDirectoryContaining("glob:**0.wal");
    }

    @Test
    void aMomentIsFoundByTimeOrByAKeysLastChange() throws IOException {
        Site.Run before = site.run("restore --dry-run --before-change-of /leased");
        assertThat(before.number("revision")).isEqualTo(64);
        assertThat(site.run("restore --dry-run --to-time "
                                + before.json().get("time").asText())
                        .number("revision"))
                .isEqualTo(64);
        assertThat(site.run("restore --dry-run --before-change-of /leased --to-revision 64")
                        .number("revision"))
                .isEqualTo(21);
        assertThat(site.run("restore -d d --before-change-of /typo").failure()).contains("no change of");
    }

    @Test
    void aDryRunCountsKeysAndWritesNothing() throws IOException {
        List<StoredObject> objects = site.store().list("", "");
        JsonNode report = site.run("restore -d d --dry-run").json();
        assertThat(report.get("keys").asInt()).isEqualTo(8);
        assertThat(report.get("deltaObjects").size()).isEqualTo(9);
        assertThat(report.get("namespaces").toString()).isEqualTo("[{\"namespace\":\"default\",\"keys\":5}]");
        assertThat(site.store().list("", "")).isEqualTo(objects);
        assertThat(site.root.resolve("d")).doesNotExist();
        assertThat(site.root.resolve("temp")).isEmptyDirectory();
    }

    @Test
    void historyGivesWayToTheQuota() throws IOException {
        long withHistory = site.run("restore --dry-run --bump-revision 0").number("databaseBytes");
        Site.Run run = site.run("restore -d d --bump-revision 0 --embedded-etcd-quota-bytes " + (withHistory - 1));
        assertThat(run.number("compactRevision")).isEqualTo(136);
        assertThat(DatabaseFacts.read(site.database("d")).sizeBytes()).isLessThan(withHistory);
    }

    @Test
    void progressIsShownAsJsonLinesOverHttpAndAsBars() throws IOException {
        List<String> served = new ArrayList<>();
        ByteArrayOutputStream err = new ByteArrayOutputStream() {
            @Override
            public void flush() throws IOException {
                Matcher port =
                        Pattern.compile("(?s)on port (\\d+).*\"writing\"").matcher(toString(StandardCharsets.UTF_8));
                if (!served.isEmpty() || !port.find()) return;
                try (InputStream in = URI.create("http://127.0.0.1:" + port.group(1) + "/restore/progress")
                        .toURL()
                        .openStream()) {
                    served.add(new String(in.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        };
        assertThat(site.run("restore -d d --progress json --progress-address 127.0.0.1:0", err)
                        .err())
                .containsSubsequence("\"base\"", "\"deltas\"", "\"writing\"", "\"installing\"", "\"done\"");
        assertThat(served.getFirst()).contains("\"phase\":\"writing\"", "\"revision\":136");
        assertThat(site.run("restore --dry-run --progress always").err())
                .containsSubsequence("\rbase", "100%", "\rdeltas", "100%", "\rwriting", "100%");
    }

    @Test
    void badRequestsAreRefusedBeforeAnythingIsWritten() {
        Map<String, String> refusals = Map.of(
                "--to-revision 137", "end at revision 136",
                "--to-revision 0", "revisions begin at 1",
                "--to-time 2026-05-04T03:00", "has no zone: write 2026-05-04T03:00:00Z for UTC",
                "--latest --to-revision 30", "only one of",
                "--timeline 9", "no timeline 9",
                "--bump-revision 5 --mark-compacted=false", "only together",
                "--leases some", "keep or drop",
                "--name x --initial-cluster a=http://127.0.0.1:1", "couldn't find local name",
                "--all-members --initial-cluster ../a=http://127.0.0.1:1", "cannot name a directory",
                "--store-prefix none", "no backup");
        refusals.forEach((flags, reason) ->
                assertThat(site.run("restore -d d " + flags).failure()).contains(reason));
        assertThat(site.run("restore -d d --store-prefix none --allow-empty-store")
                        .exit())
                .isZero();
        assertThat(site.root.resolve("d")).doesNotExist();
    }

    @Test
    void aBaseWithAWrongChecksumIsRestoredOnlyOnRequest() throws IOException {
        Path base = site.file("etcd-main/" + PodBackups.BASE);
        byte[] bytes;
        try (InputStream in = new GZIPInputStream(Files.newInputStream(base))) {
            bytes = in.readAllBytes();
        }
        bytes[bytes.length - 1]++;
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(base))) {
            out.write(bytes);
        }

        assertThat(site.run("restore -d d").failure()).contains(PodBackups.BASE, "does not match its SHA-256");
        assertThat(site.database("d")).doesNotExist();
        site.run("restore -d d --bump-revision 0 --skip-hash-check").json();
        assertRestored(136);
    }

    @Test
    void aPlainSnapshotIsRestoredOnlyIfItIsWhole() throws IOException {
        long revision =
                site.run("compact --to-revision 22 --snapshot-file saved.db").number("revision");
        assertThat(site.run("restore -d d --snapshot-file saved.db").number("revision"))
                .isEqualTo(revision);

        byte[] bytes = Files.readAllBytes(site.root.resolve("saved.db"));
        bytes[bytes.length - 1]++;
        Files.write(site.root.resolve("flipped.db"), bytes);
        Files.write(site.root.resolve("cut.db"), Arrays.copyOf(bytes, 9000));
        Files.writeString(site.root.resolve("empty.db"), "");
        for (String file : List.of("flipped.db", "cut.db", "empty.db", "missing.db")) {
            assertThat(site.run("restore -d e --snapshot-file " + file).failure())
                    .contains("cannot restore", file);
        }
        assertThat(site.database("e")).doesNotExist();
    }

    @Test
    void aPackedSnapshotIsRestoredOrCalledPacked() throws IOException {
        site.run("compact --to-revision 22 --snapshot-file saved.db");
        long revision = site.run("restore -d plain --snapshot-file saved.db").number("revision");
        byte[] bytes = Files.readAllBytes(site.root.resolve("saved.db"));
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(site.root.resolve("gzip")))) {
            out.write(bytes);
        }
        Files.write(site.root.resolve("zstd"), Zstd.compress(bytes));
        for (String file : List.of("gzip", "zstd")) {
            assertThat(site.run("restore -d " + file + ".etcd --snapshot-file " + file)
                            .number("revision"))
                    .isEqualTo(revision);
        }

        Files.write(site.root.resolve("cut"), Arrays.copyOf(Files.readAllBytes(site.root.resolve("gzip")), 99));
        assertThat(site.run("restore -d e --snapshot-file cut").failure()).contains("cannot be unpacked");
        Files.writeString(site.root.resolve("bzip2"), "BZh91AY");
        assertThat(site.run("restore -d e --snapshot-file bzip2").failure()).contains("unpack the snapshot first");
    }

    @Test
    void inAStatefulSetOnePodIsRestoredOnce() throws IOException {
        String once = "restore -d d --bump-revision 0 --once monday --only-on db-0 --name ";
        assertThat(site.run(once + "db-1").exit()).isZero();
        assertThat(site.root.resolve("d")).doesNotExist();

        assertThat(site.run(once + "db-0").exit()).isZero();
        assertThat(site.run(once + "db-0").err()).contains("already done");
        for (String pod : List.of("db-0", "db-1")) {
            assertThat(site.run(once + pod + " --to-revision 22").failure()).contains("give it a new id");
        }
        Path marker = site.root.resolve("d/member/restores.pending");
        assertThat(marker).hasContent("monday --only-on=\"db-0\"\nmonday");

        Files.writeString(marker, "monday\n"); // as release 8bd07f9 wrote it
        assertThat(site.run(once + "db-0 --to-revision 22").exit()).isZero();
        assertRestored(136);
    }
}
