package io.binnacle.prove.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.LongTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.base.Skip;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ProcessTool;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Tool;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Snapshots work across any combination of the two tools and the two servers. One that is corrupted or does not fit is
 * rejected and leaves nothing behind.
 */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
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
            ServerSetup setup = ServerSetup.recorded(temp.resolve("data-" + from.name), List.of());
            long hash;
            try (ServerProcess server = ServerProcess.start(from.server, setup);
                    EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
                client.awaitReads();
                String at = " --endpoints=" + setup.clientAddress();
                fill(at);
                hash = client.hashKv(0).orThrow().getHash() & 0xffffffffL;
                ctls.forEach((name, ctl) -> good(ctl, "snapshot save " + from.name + "-" + name + ".snap" + at));
                server.stop();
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
        try (ServerProcess server = ServerProcess.start(command, setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            long hash = client.hashKv(0).orThrow().getHash() & 0xffffffffL;
            server.stop();
            return hash;
        }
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
        List<String> hosts = Collections.nCopies(3, ServerSetup.LOOPBACK);
        String token = "--initial-cluster-token=again";
        List<ServerSetup> setups = ServerSetup.cluster(i -> temp.resolve("m" + i), hosts, List.of(token));
        String restore = "snapshot restore sample.snap --initial-cluster " + ServerSetup.initialCluster(setups);
        for (int i = 0; i < 3; i++) {
            String own = " --name m%d --data-dir m%<d --initial-advertise-peer-urls %s "
                    .formatted(i, setups.get(i).peerUrl());
            good(i == 2 ? new ProcessTool(List.of(etcd.utl())) : UTL, restore + own + token);
        }
        return setups;
    }

    private interface Damage {
        void make(RandomAccessFile file) throws IOException;
    }

    @Test
    void damagedSnapshotsAreRefusedInEtcdsWordsAndLeaveNothing() throws Exception {
        RealEtcd etcd = Needs.etcd37();
        Path sample = SharedFolder.file(SAMPLE);
        long length = Files.size(sample);
        Map<String, Damage> damages = Map.of(
                "cut by a byte", file -> file.setLength(length - 1),
                "cut by a page", file -> file.setLength(length - 4096),
                "cut to nothing", file -> file.setLength(0),
                "cut to its head", file -> file.setLength(20),
                "without its sum", file -> file.setLength(length - 32),
                "a bit flipped in a key", file -> flip(file, length / 2),
                "a bit flipped in the first page", file -> flip(file, 100),
                "a bit flipped in the sum", file -> flip(file, length - 5));
        for (Map.Entry<String, Damage> damage : damages.entrySet()) {
            Path file = temp.resolve("bad.snap");
            Files.write(file, Files.readAllBytes(sample));
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                damage.getValue().make(open);
            }
            ToolRun theirs = run(new ProcessTool(List.of(etcd.utl())), "snapshot restore bad.snap --data-dir theirs");
            ToolRun ours = run(UTL, "snapshot restore bad.snap --data-dir ours");

            assertThat(ours.exit()).as(damage.getKey()).isEqualTo(theirs.exit()).isNotZero();
            assertThat(ours.error()).as(damage.getKey()).isEqualTo(theirs.error());
            assertThat(Files.exists(temp.resolve("ours")))
                    .as("%s leaves something", damage.getKey())
                    .isFalse();
            Directories.delete(temp.resolve("theirs"));
        }
    }

    private static void flip(RandomAccessFile file, long at) throws IOException {
        file.seek(at);
        int old = file.read();
        file.seek(at);
        file.write(old ^ 4);
    }

    @Test
    void aRestoreThatRunsOutOfDiskLeavesNothing() throws Exception {
        Path sample = SharedFolder.file(SAMPLE);
        // Too small for the database, then too small for the log, which is preallocated at full size.
        for (int kilobytes : List.of(64, 20_000)) {
            Path mount = Files.createDirectory(temp.resolve("disk" + kilobytes));
            ToolRun mounted =
                    ToolRun.of("mount", "-t", "tmpfs", "-o", "size=" + kilobytes + "k", "tmpfs", mount.toString());
            if (mounted.exit() != 0) {
                throw Skip.absent("the right to mount a small disk");
            }
            try {
                List<String> restore = List.of("snapshot", "restore", sample.toString(), "--data-dir", "data");
                ToolRun said = UTL.run(restore, mount, RUN_MAX);

                assertThat(said.exit()).as("%d kB", kilobytes).isEqualTo(1);
                assertThat(said.error()).isEqualTo("Error: write data: no space left on device");
                try (Stream<Path> left = Files.list(mount)) {
                    assertThat(left).as("%d kB", kilobytes).isEmpty();
                }
            } finally {
                ToolRun.of("umount", mount.toString()).output();
            }
        }
    }
}
