package io.binnacle.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.InternalRaftRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.Bytes;
import io.binnacle.cli.Binnacle;
import io.binnacle.command.Console;
import io.binnacle.io.DataLayout;
import io.binnacle.io.DataPart;
import io.binnacle.io.Disk;
import io.binnacle.io.RestoreIds;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.member.state.commands.Member;
import io.binnacle.restore.DataDirectory;
import io.binnacle.restore.Database;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.restore.InitialCluster;
import io.binnacle.restore.LeaseChanges;
import io.binnacle.restore.Once;
import io.binnacle.restore.Rewrite;
import io.binnacle.wal.Wal;
import io.binnacle.wal.WalConfig;
import io.binnacle.wal.WalReading;
import java.io.ByteArrayOutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A recovery that is killed after each of its steps, and run again. */
@Tag("slow")
class RecoveryTest {
    private static final Disk DISK = new SystemDisk();
    /** Sockets in the file system are not dialled. */
    private static final String MEMBERS = "p=unix://p:1,q=unix://q:1,r=unix://r:1";

    private static final long AHEAD_OF_THE_CLOCK = 1L << 50;

    private final Path temp;
    private Path data;
    private Path wal;

    RecoveryTest(@TempDir Path temp) {
        this.temp = temp;
        data = temp.resolve("data");
        wal = data.resolve(DataLayout.WAL);
    }

    /** The directory of p, whose log ends with a put that is not known to be committed. */
    private void makeSurvivor(long term) throws Exception {
        Path empty = temp.resolve("empty.db");
        BackendConfig config = BackendConfig.defaults(() -> {}, () -> {}, _ -> {});
        BoltBackend.open(DISK, empty, config, new SystemClock(), () -> {}).close();
        InitialCluster cluster = InitialCluster.of(MEMBERS, "token");
        DataDirectory directory = new DataDirectory(data, wal);
        try (Database source = Database.open(empty)) {
            Rewrite.Goal goal =
                    new Rewrite.Goal(1, -1, 0, new LeaseChanges(Map.of(), Set.of(), false, Map.of(), 1), false);
            Rewrite.write(source, goal, cluster, directory.stageDatabase(), _ -> {});
        }
        directory.stageLog(cluster, "p", term);
        directory.install(Instant.EPOCH);
        InternalRaftRequest put = InternalRaftRequest.newBuilder()
                .setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("last")))
                .build();
        try (Wal log = Wal.open(DISK, wal, WalReading.newestSnapshot(DISK, wal), WalConfig.DEFAULT)) {
            log.append(null, List.of(new Entry(0, true, 1, 4, Bytes.of(put.toByteArray()))));
        }
    }

    private String recover(int expected, String... more) {
        List<String> line =
                new ArrayList<>(List.of("recover", "--data-dir=" + data, "--wal-dir=" + wal, "--bump-revision=1000"));
        line.addAll(more.length == 0 ? List.of("--lost=q,r") : List.of(more));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int exit = Binnacle.run(line, Console.detached(Map.of(), temp, said));
        String text = said.toString(StandardCharsets.UTF_8);
        assertThat(exit).as(text).isEqualTo(expected);
        return text;
    }

    @Test
    void aSurvivorThatWasOutvotedOrWhoseLogIsDamagedIsLeftAsItIs() throws Exception {
        makeSurvivor(5);
        Path guard = Files.writeString(data.resolve("member/guard.json"), "{\"damage\":\"outvoted\"}");
        assertThat(recover(1))
                .contains("distrusts its data (outvoted)")
                .endsWith("run: " + DataPart.GUARD.command(data) + "\n");

        Files.writeString(guard, "{}");
        try (RandomAccessFile log =
                new RandomAccessFile(wal.resolve(DISK.list(wal).getFirst()).toFile(), "rw")) {
            log.seek(200);
            log.writeLong(-1);
        }
        assertThat(recover(1)).contains("Choose another survivor or a backup");
        assertThat(DISK.list(data)).containsExactly(DataLayout.MEMBER);
    }

    @ParameterizedTest
    @CsvSource({"data/member/wal, 0", "data/member/wal, 1", "data/member/wal, 2", "log, 1", "log, 2", "log, 3"})
    void aSecondRunEndsWhatTheFirstBeganAndAThirdChangesNothing(String walName, int stepsDone) throws Exception {
        wal = temp.resolve(walName);
        makeSurvivor(AHEAD_OF_THE_CLOCK);
        Survivor old = Survivor.read(data, wal);
        DataDirectory directory = new DataDirectory(data, wal);
        if (stepsDone >= 1)
            new Recovery(data, wal, Once.NONE).stage(old, old.self().peerUrls(), 1000);
        if (stepsDone >= 2) directory.setAside(Instant.EPOCH);
        if (stepsDone >= 3) { // the new log is in place, and its database is not
            directory.stageLog(InitialCluster.of("p=unix://p:1", "earlier"), "p", 1);
            Files.move(temp.resolve("log.restore.part"), wal);
        }

        assertThat(recover(0)).contains("Recovered, at revision 1002.");
        assertThat(recover(0)).contains("needs no recovery");

        Survivor now = Survivor.read(data, wal);
        assertThat(now.others()).isEmpty();
        assertThat(now.term()).isGreaterThan(AHEAD_OF_THE_CLOCK);
        assertThat(now.clusterId()).isEqualTo(old.clusterId());
        assertThat(now.self().id()).isEqualTo(old.self().id());
        assertThat(DatabaseFacts.read(now.database()).compactRevision()).isEqualTo(1002);
        try (Database database = Database.open(now.database())) {
            assertThat(database.lastChange(1002, Bytes.utf8("last")::equals)).isEqualTo(2);
            assertThat(database.removedIds())
                    .hasSameElementsAs(old.others().stream().map(Member::id).toList());
        }
        try (Stream<Path> kept = Files.list(data)) {
            assertThat(kept.filter(each -> !each.endsWith(DataLayout.MEMBER)))
                    .singleElement()
                    .satisfies(aside -> assertThat(DatabaseFacts.read(aside.resolve(DataLayout.DATABASE))
                                    .revision())
                            .isOne());
        }
    }

    @Test
    void theTermPassesThoseOfLostMembersAndOfAnEarlierRecoveryOfTheSameData() throws Exception {
        long reached = 5_000_000; // by the lost members, in months of elections
        for (String copy : List.of("first", "second")) {
            data = temp.resolve(copy);
            wal = data.resolve(DataLayout.WAL);
            makeSurvivor(5);
            recover(0);

            Survivor now = Survivor.read(data, wal);
            assertThat(now.term()).as("the term of the %s recovery", copy).isGreaterThan(reached);
            assertThat(now.position().term()).as("no leader wrote its entries").isOne();
            reached = now.term() + 1; // its own election
        }
    }

    @Test
    void aRecoveryThatAnEarlierReleaseBeganEndsWithAHighTerm() throws Exception {
        makeSurvivor(5);
        Survivor old = Survivor.read(data, wal);
        new Recovery(data, wal, Once.NONE).stage(old, old.self().peerUrls(), 1000);
        Path marker = data.resolve(DataLayout.RECOVERY);
        Files.writeString(marker, String.join("\n", Files.readAllLines(marker).subList(0, 2)));
        new DataDirectory(data, wal).setAside(Instant.EPOCH);

        recover(0);

        assertThat(Survivor.read(data, wal).term()).isGreaterThan(old.term());
    }

    @ParameterizedTest
    @CsvSource({"https://p:2, true", "http://p.shop:1, true", "http://drill-p:1, false"})
    void aPodKeepsTheIdsUnlessItsVolumeIsACopyFromAnotherHost(String url, boolean keeps) throws Exception {
        makeSurvivor(5);
        Survivor old = Survivor.read(data, wal);

        recover(0, "--once=a", "--name=p", "--only-on=p", "--peer-urls=" + url);

        Survivor now = Survivor.read(data, wal);
        assertThat(now.self().peerUrls()).containsExactly(url);
        assertThat(now.clusterId() == old.clusterId()).isEqualTo(keeps);
        assertThat(now.self().id() == old.self().id()).isEqualTo(keeps);
    }

    @Test
    void inAStatefulSetEachIdRecoversOnePodOnce() throws Exception {
        RestoreIds ids = new RestoreIds(DISK, data);
        assertThat(recover(0, "--once=a", "--name=p", "--only-on=p")).contains("holds no data");
        makeSurvivor(5);
        assertThat(recover(1, "--once=a")).contains("needs --only-on and --name");
        assertThat(recover(0, "--once=a", "--name=p", "--only-on=q")).contains("Another pod");
        assertThat(recover(0, "--once=a", "--name=p", "--only-on=p")).contains("at revision 1002");
        ids.confirm(List.of());
        assertThat(recover(0, "--once=b", "--name=p", "--only-on=p")).contains("at revision 2002");
        assertThat(recover(0, "--once=a", "--name=p", "--only-on=p")).contains("already done");
        assertThat(recover(1, "--once=a", "--name=p", "--only-on=q")).contains("give it a new id");
        assertThat(ids.read()).filteredOn(RestoreIds::isValid).containsExactly("a", "b");
        assertThat(ids.isPending()).isTrue();

        DataDirectory directory = new DataDirectory(data);
        for (int attempt = 0; attempt < 2; attempt++) { // the first ends with the old data aside
            directory.stageDatabase();
            directory.stage(new Once("c", true, "--latest"));
            directory.setAside(Instant.EPOCH);
        }
        directory.install(Instant.EPOCH);
        assertThat(ids.read()).filteredOn(RestoreIds::isValid).containsExactly("a", "b", "c");
    }
}
