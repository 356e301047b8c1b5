package io.binnacle.prove.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.prove.Needs;
import io.binnacle.prove.SmallDisk;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ProcessTool;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Tool;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Snapshots work across any combination of the two tools and the two servers. One that is corrupted or does not fit is
 * rejected and leaves nothing behind.
 */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 30,
        paths = {"tools/etcdutl/src/main", "engine/restore/src/main"})
final class SnapshotIT {

    private static final Duration RUN_MAX = Duration.ofMinutes(5);
    private static final String SAMPLE = "conformance/ctl-outputs/_files/sample.snap";
    private static final Tool CTL = new InProcessTool(Etcdctl::run);
    private static final Tool UTL = new InProcessTool(Etcdutl::run);

    @TempDir
    private Path temp;

    private record Origin(String name, ServerCommand server) {}

    /** Runs a tool with space-separated arguments. */
    private ToolRun run(Tool tool, String line) {
        return tool.run(List.of(line.split(" ")), temp, RUN_MAX);
    }

    private String good(Tool tool, String line) {
        return run(tool, line).output();
    }

    /** Makes writes of all kinds, so that the hash is meaningful. */
    private void fill(String at) {
        for (int i = 0; i < 40; i++) good(CTL, "put key" + i % 17 + " value" + i + at);
        good(CTL, "del key3" + at);
        good(CTL, "compaction 20 --physical" + at);
        String lease = good(CTL, "lease grant 600" + at).split(" ", -1)[1];
        good(CTL, "put leased x --lease " + lease + at);
        good(CTL, "user add u:p" + at);
        good(CTL, "role add r" + at);
    }

    @LongTest
    @Test
    void anySnapshotIsRestoredByAnyToolForAnyServer() throws Exception {
        RealEtcd etcd = Needs.etcd37();
        List<Origin> servers = List.of(new Origin("ours", Needs.ourServer()), new Origin("etcd", etcd.server()));
        Map<String, Tool> ctls = Map.of("ours", CTL, "etcd", new ProcessTool(List.of(etcd.ctl())));
        Map<String, Tool> utls = Map.of("ours", UTL, "etcd", new ProcessTool(List.of(etcd.utl())));
        int combinations = 0;
        for (Origin from : servers) {
            long hash;
            try (Node member = Node.serving(from.server, temp.resolve("data-" + from.name))) {
                String at = " --endpoints=" + member.address();
                fill(at);
                ctls.forEach((name, ctl) -> good(ctl, "snapshot save " + from.name + "-" + name + ".snap" + at));
                hash = lastHash(member);
            }
            for (String ctl : ctls.keySet()) {
                for (var utl : utls.entrySet()) {
                    for (Origin to : servers) {
                        String data = from.name + "-" + ctl + "-" + utl.getKey() + "-" + to.name;
                        good(utl.getValue(), "snapshot restore " + from.name + "-" + ctl + ".snap --data-dir " + data);
                        assertThat(hashOf(to.server, temp.resolve(data)))
                                .as(data)
                                .isEqualTo(hash);
                        Directories.delete(temp.resolve(data));
                        combinations++;
                    }
                }
            }
        }
        System.out.println(combinations + " combinations of server, etcdctl, etcdutl and server: equal hashes");
        assertThat(combinations).isEqualTo(16);
    }

    private static long hashOf(ServerCommand command, Path data) throws Exception {
        ServerSetup setup = ServerSetup.continuing(data, "default", "http://localhost:2380");
        try (Node member = Node.serving(command, setup)) {
            return lastHash(member);
        }
    }

    /** Also stops the member. */
    private static long lastHash(Node member) {
        long hash = member.client().hashKv(0).orThrow().getHash();
        member.stop();
        return hash;
    }

    @LongTest
    @Test
    void threeMembersWithNewNamesBeginWithOneSnapshot() throws Exception {
        RealEtcd etcd = Needs.etcd37();
        List<ServerSetup> setups = restoreThree(etcd);
        try (Cluster cluster = Cluster.start(setups, List.of(Needs.ourServer(), etcd.server(), Needs.ourServer()))) {
            String all = "--endpoints=" + String.join(",", cluster.addresses());
            good(CTL, "put after restore " + all);
            for (String endpoint : cluster.addresses()) {
                assertThat(good(CTL, "get after --print-value-only --endpoints=" + endpoint))
                        .isEqualTo("restore\n");
            }
            cluster.requireEqualHashes();
            assertThat(good(CTL, "member list " + all)).contains(", m0, ", ", m1, ", ", m2, ");
        }
    }

    /** Restores two members with our etcdutl and the third with etcd's. */
    private List<ServerSetup> restoreThree(RealEtcd etcd) throws IOException {
        Files.copy(SharedFolder.file(SAMPLE), temp.resolve("sample.snap"));
        String token = "--initial-cluster-token=again";
        List<ServerSetup> setups = ServerSetup.cluster(temp, 3, List.of(token));
        String restore = "snapshot restore sample.snap --initial-cluster " + ServerSetup.initialCluster(setups);
        for (int i = 0; i < 3; i++) {
            String own = " --name m%d --data-dir m%<d --initial-advertise-peer-urls %s "
                    .formatted(i, setups.get(i).peerUrl());
            good(i == 2 ? new ProcessTool(List.of(etcd.utl())) : UTL, restore + own + token);
        }
        return setups;
    }

    private interface Damage {
        void make(Path file) throws IOException;
    }

    @Test
    void damagedSnapshotsAreRefusedInEtcdsWordsAndLeaveNothing() throws Exception {
        RealEtcd etcd = Needs.etcd37();
        Path sample = SharedFolder.file(SAMPLE);
        long length = Files.size(sample);
        Map<String, Damage> damages = Map.of(
                "cut by a byte", file -> MemberDamage.cut(file, length - 1),
                "cut by a page", file -> MemberDamage.cut(file, length - 4096),
                "cut to nothing", file -> MemberDamage.cut(file, 0),
                "cut to its head", file -> MemberDamage.cut(file, 20),
                "without its sum", file -> MemberDamage.cut(file, length - 32),
                "a bit flipped in a key", file -> MemberDamage.flip(file, length / 2, 4),
                "a bit flipped in the first page", file -> MemberDamage.flip(file, 100, 4),
                "a bit flipped in the sum", file -> MemberDamage.flip(file, length - 5, 4));
        for (Map.Entry<String, Damage> damage : damages.entrySet()) {
            Path file = temp.resolve("bad.snap");
            Files.write(file, Files.readAllBytes(sample));
            damage.getValue().make(file);
            ToolRun theirs = run(new ProcessTool(List.of(etcd.utl())), "snapshot restore bad.snap --data-dir theirs");
            ToolRun ours = run(UTL, "snapshot restore bad.snap --data-dir ours");

            assertThat(ours.exit()).as(damage.getKey()).isEqualTo(theirs.exit()).isNotZero();
            assertThat(ours.error()).as(damage.getKey()).isEqualTo(theirs.error());
            assertThat(temp.resolve("ours")).as(damage.getKey()).doesNotExist();
            Directories.delete(temp.resolve("theirs"));
        }
    }

    /** The first disk is too small for the database, and the second for the log, which is preallocated at full size. */
    @ParameterizedTest
    @CsvSource({"64k, at \\d+ .*/data/member/snap/db", "20000k, data"})
    void aRestoreThatRunsOutOfDiskLeavesNothing(String size, String place) throws Exception {
        Path sample = temp.resolve("own.snap");
        try (Node member = Node.embedded(ServerSetup.recorded(temp.resolve("own"), List.of()))) {
            member.client().awaitPut("large", "x".repeat(100_000));
            good(CTL, "snapshot save own.snap --dial-timeout=1m --endpoints=" + member.address());
        }

        try (SmallDisk disk = SmallDisk.mount(temp.resolve("disk"), size)) {
            List<String> restore = List.of("snapshot", "restore", sample.toString(), "--data-dir", "data");
            ToolRun said = UTL.run(restore, disk.root(), RUN_MAX);
            assertThat(said.exit()).isEqualTo(1);
            assertThat(said.error()).matches("Error: write " + place + ": no space left on device");
            assertThat(disk.root()).isEmptyDirectory();
        }
    }
}
