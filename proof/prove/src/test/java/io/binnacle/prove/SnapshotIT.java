package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.LongTest;
import io.binnacle.base.Skip;
import io.binnacle.command.Console;
import io.binnacle.command.Output;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.prove.cases.InProcessTool;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
    /** Either implementation of a tool. */
    private interface Run {
        Said run(Path directory, List<String> arguments);
    }

    private record Said(int exit, String stdout, String stderr) {
        /** The line that begins with {@code Error:}. */
        String error() {
            return stderr.lines()
                    .filter(line -> line.startsWith("Error:"))
                    .findFirst()
                    .orElse("");
        }
    }

    private record Origin(String name, ServerCommand server) {}

    private static Run inside(InProcessTool.Entry entry) {
        return (directory, arguments) -> {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            int exit = entry.run(
                    arguments,
                    new Console(
                            Map.of(),
                            directory,
                            new ByteArrayInputStream(new byte[0]),
                            new Output(out),
                            new Output(err),
                            false));
            return new Said(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        };
    }

    private static Run outside(String program) {
        return (directory, arguments) -> {
            List<String> line = new ArrayList<>(List.of("env", "-C", directory.toString(), program));
            line.addAll(arguments);
            ToolRun run = ToolRun.of(line);
            return new Said(run.exit(), run.stdout(), run.stderr());
        };
    }

    private static Run ourCtl() {
        return inside(Etcdctl::run);
    }

    private static Run ourUtl() {
        return inside(Etcdutl::run);
    }

    private static Run theirUtl(RealEtcd etcd) {
        return outside(etcd.utl());
    }

    private static Map<String, Run> ctls(RealEtcd etcd) {
        return Map.of("ours", ourCtl(), "etcd", outside(etcd.ctl()));
    }

    private static Map<String, Run> utls(RealEtcd etcd) {
        return Map.of("ours", ourUtl(), "etcd", theirUtl(etcd));
    }

    private static Said good(Run tool, Path directory, String... arguments) {
        Said said = tool.run(directory, List.of(arguments));
        assertThat(said.exit).as("%s: %s", List.of(arguments), said.stderr).isZero();
        return said;
    }

    /** Makes writes of all kinds, so that the hash is meaningful. */
    private static void fill(Run ctl, Path directory, String endpoint) {
        String at = "--endpoints=" + endpoint;
        for (int i = 0; i < 40; i++) good(ctl, directory, "put", "key" + i % 17, "value" + i, at);
        good(ctl, directory, "del", "key3", at);
        good(ctl, directory, "compaction", "20", "--physical", at);
        String lease = good(ctl, directory, "lease", "grant", "600", at).stdout.split(" ", -1)[1];
        good(ctl, directory, "put", "leased", "x", "--lease", lease, at);
        good(ctl, directory, "user", "add", "u:p", at);
        good(ctl, directory, "role", "add", "r", at);
    }

    @LongTest
    @Test
    void anySnapshotIsRestoredByAnyToolForAnyServer(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();
        List<Origin> servers = List.of(new Origin("ours", Needs.ourServer()), new Origin("etcd", etcd.server()));
        int combinations = 0;
        for (Origin from : servers) {
            ServerSetup setup = ServerSetup.recorded(temp.resolve("data-" + from.name), List.of());
            long hash;
            try (ServerProcess server = ServerProcess.start(from.server, setup);
                    EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
                client.awaitReads();
                fill(ourCtl(), temp, setup.clientAddress());
                hash = client.hashKv(0).orThrow().getHash() & 0xffffffffL;
                for (var ctl : ctls(etcd).entrySet()) {
                    good(
                            ctl.getValue(),
                            temp,
                            "snapshot",
                            "save",
                            from.name + "-" + ctl.getKey() + ".snap",
                            "--endpoints=" + setup.clientAddress());
                }
                server.stop();
            }
            for (String ctl : ctls(etcd).keySet()) {
                for (var utl : utls(etcd).entrySet()) {
                    for (Origin to : servers) {
                        String data = from.name + "-" + ctl + "-" + utl.getKey() + "-" + to.name;
                        good(
                                utl.getValue(),
                                temp,
                                "snapshot",
                                "restore",
                                from.name + "-" + ctl + ".snap",
                                "--data-dir",
                                data);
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
        ServerSetup setup = ServerSetup.continuing(data, "default", "http://localhost:2380", List.of());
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
    void threeMembersWithNewNamesBeginWithOneSnapshot(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();
        List<ServerSetup> setups = restoreThree(etcd, temp);
        try (ServerProcess one = ServerProcess.launch(Needs.ourServer(), setups.get(0));
                ServerProcess two = ServerProcess.launch(etcd.server(), setups.get(1));
                ServerProcess three = ServerProcess.launch(Needs.ourServer(), setups.get(2))) {
            List<String> endpoints = new ArrayList<>();
            for (ServerProcess server : List.of(one, two, three)) {
                server.requireReady(Duration.ofMinutes(2));
                endpoints.add(server.setup().clientAddress());
            }
            Run ctl = ourCtl();
            String all = "--endpoints=" + String.join(",", endpoints);
            good(ctl, temp, "put", "after", "restore", all);
            List<Long> hashes = new ArrayList<>();
            for (String endpoint : endpoints) {
                assertThat(good(ctl, temp, "get", "after", "--print-value-only", "--endpoints=" + endpoint).stdout)
                        .isEqualTo("restore\n");
                try (EtcdClient client = new EtcdClient(endpoint, "")) {
                    hashes.add((long) client.hashKv(0).orThrow().getHash());
                }
            }
            assertThat(hashes).as("hashes").allMatch(hashes.getFirst()::equals);
            assertThat(good(ctl, temp, "member", "list", all).stdout).contains(", new0, ", ", new1, ", ", new2, ");
        }
    }

    /** Restores two members with our etcdutl and the third with etcd's. */
    private List<ServerSetup> restoreThree(RealEtcd etcd, Path temp) throws Exception {
        Path snapshot = Needs.shared().resolve("conformance/ctl-outputs/_files/sample.snap");
        List<ServerSetup> setups = new ArrayList<>();
        StringBuilder cluster = new StringBuilder();
        List<Integer> peers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            peers.add(ServerSetup.freePort());
            cluster.append(i == 0 ? "" : ",")
                    .append("new")
                    .append(i)
                    .append("=http://127.0.0.1:")
                    .append(peers.get(i));
        }
        for (int i = 0; i < 3; i++) {
            String url = "http://127.0.0.1:" + peers.get(i);
            Run utl = i == 2 ? theirUtl(etcd) : ourUtl();
            good(
                    utl,
                    temp,
                    "snapshot",
                    "restore",
                    snapshot.toString(),
                    "--name",
                    "new" + i,
                    "--initial-cluster",
                    cluster.toString(),
                    "--initial-cluster-token",
                    "again",
                    "--initial-advertise-peer-urls",
                    url,
                    "--data-dir",
                    "m" + i);
            int port = ServerSetup.freePort();
            setups.add(new ServerSetup(
                    temp.resolve("m" + i),
                    ServerSetup.LOOPBACK,
                    port,
                    peers.get(i),
                    List.of(
                            "--name=new" + i,
                            "--initial-cluster=" + cluster,
                            "--initial-cluster-token=again",
                            "--initial-advertise-peer-urls=" + url,
                            "--advertise-client-urls=http://127.0.0.1:" + port),
                    List.of()));
        }
        return setups;
    }

    private interface Damage {
        void make(RandomAccessFile file) throws IOException;
    }

    @Test
    void damagedSnapshotsAreRefusedInEtcdsWordsAndLeaveNothing(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();
        Path sample = Needs.shared().resolve("conformance/ctl-outputs/_files/sample.snap");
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
            Said theirs = theirUtl(etcd).run(temp, List.of("snapshot", "restore", "bad.snap", "--data-dir", "theirs"));
            Said ours = ourUtl().run(temp, List.of("snapshot", "restore", "bad.snap", "--data-dir", "ours"));

            assertThat(ours.exit).as(damage.getKey()).isEqualTo(theirs.exit).isNotZero();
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
    void aRestoreThatRunsOutOfDiskLeavesNothing(@TempDir Path temp) throws Exception {
        Path sample = Needs.shared().resolve("conformance/ctl-outputs/_files/sample.snap");
        // Too small for the database, then too small for the log, which is preallocated at full size.
        for (int kilobytes : List.of(64, 20_000)) {
            Path mount = Files.createDirectory(temp.resolve("disk" + kilobytes));
            ToolRun mounted =
                    ToolRun.of("mount", "-t", "tmpfs", "-o", "size=" + kilobytes + "k", "tmpfs", mount.toString());
            if (mounted.exit() != 0) {
                throw Skip.absent("the right to mount a small disk");
            }
            try {
                Said said = inside(Etcdutl::run)
                        .run(mount, List.of("snapshot", "restore", sample.toString(), "--data-dir", "data"));

                assertThat(said.exit).as("%d kB", kilobytes).isEqualTo(1);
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
