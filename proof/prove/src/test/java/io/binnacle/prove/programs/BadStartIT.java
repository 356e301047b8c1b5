package io.binnacle.prove.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Invalid starts fail with the same exit code and message as real etcd, which is started in the same run. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@LongTest
@Covers(
        seconds = 50,
        paths = {"etcd/flags/", "etcd/config/", "replication/startup/"})
final class BadStartIT {
    private static final Duration END_MAX = Duration.ofSeconds(60);

    /** Invalid flags, and the etcd message that both servers must print. */
    private record Wrong(List<String> flags, String words) {
        static Wrong of(String words, String... flags) {
            return new Wrong(List.of(flags), words);
        }
    }

    private static final List<Wrong> WRONG_FLAGS = List.of(
            Wrong.of("flag provided but not defined: -no-such-flag", "--no-such-flag"),
            Wrong.of("invalid value \"abc\" for flag -heartbeat-interval: parse error", "--heartbeat-interval=abc"),
            Wrong.of("invalid boolean value \"maybe\" for -pre-vote: parse error", "--pre-vote=maybe"),
            Wrong.of(
                    "invalid value \"odd\" for flag -initial-cluster-state: invalid value",
                    "--initial-cluster-state=odd"),
            Wrong.of("first path segment in URL cannot contain colon", "--listen-client-urls=127.0.0.1:1"),
            Wrong.of("is not a valid flag", "stray"),
            Wrong.of(
                    "expected IP in URL for binding (http://example.com:1)",
                    "--listen-client-urls=http://example.com:1"),
            Wrong.of(
                    "--election-timeout[100ms] should be at least as 5 times as --heartbeat-interval[100ms]",
                    "--election-timeout=100"),
            Wrong.of("unrecognized level: \\\"odd\\\"", "--log-level=odd"));

    @Test
    void wrongFlagsAreRefusedAsByEtcd(@TempDir Path temp) {
        ServerCommand etcd = Needs.etcd37().server();
        ServerCommand ours = Needs.ourServer();

        for (Wrong wrong : WRONG_FLAGS) {
            List<String> arguments =
                    ServerSetup.recorded(temp.resolve("never"), wrong.flags).arguments();
            ToolRun expected = ToolRun.of(etcd.command(), arguments.toArray(String[]::new));
            ToolRun actual = ToolRun.of(ours.command(), arguments.toArray(String[]::new));

            assertThat(actual.exit()).as("%s", wrong.flags).isEqualTo(expected.exit());
            String plain = wrong.words.replace("\\", "");
            assertThat(expected.stderr()).as("etcd").containsAnyOf(wrong.words, plain);
            assertThat(actual.stderr()).as("ours").containsAnyOf(wrong.words, plain);
        }
        assertThat(temp.resolve("never")).doesNotExist();
    }

    @Test
    void directoriesThatCannotBeUsedEndTheStartAsInEtcd(@TempDir Path temp) throws Exception {
        Path file = Files.writeString(temp.resolve("file"), "");
        byte[] noise = new byte[40_000];
        new Random(1).nextBytes(noise);
        Path garbage = snapIn(temp.resolve("garbage"));
        Files.write(garbage.resolve("member/snap/db"), noise);
        Path folder = snapIn(temp.resolve("folder"));
        Files.createDirectory(folder.resolve("member/snap/db"));

        sameEnd(file, "failed to list data directory", "ot a directory");
        sameEnd(Path.of("/dev/null/data"), "data directory", "ot a directory");
        sameEnd(Path.of("/proc/sys/data"), "cannot access data directory");
        sameEnd(garbage, "failed to open database");
        sameEnd(folder, "failed to open database");
        assertThat(garbage.resolve("member/snap/db")).hasBinaryContent(noise);
    }

    private static Path snapIn(Path directory) throws IOException {
        Files.createDirectories(
                directory.resolve("member/snap"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return directory;
    }

    private static void sameEnd(Path directory, String... words) {
        int expected = end(Needs.etcd37().server(), directory, words);
        int actual = end(Needs.ourServer(), directory, words);
        assertThat(actual).as("%s", directory).isEqualTo(expected);
    }

    private static int end(ServerCommand command, Path directory, String... words) {
        try (ServerProcess server = ServerProcess.launch(command, ServerSetup.recorded(directory, List.of()))) {
            Integer exit = server.awaitExit(END_MAX);
            if (exit == null) throw new AssertionError(command.name() + " on " + directory + " does not end");
            assertThat(server.log().tail(1000))
                    .as("%s on %s", command.name(), directory)
                    .contains(words);
            return exit;
        }
    }

    @Test
    void aTakenPortEndsTheStartAsInEtcd(@TempDir Path temp) throws Exception {
        try (Node first = Node.serving(Needs.etcd37().server(), temp.resolve("first"))) {
            for (ServerCommand command : List.of(Needs.etcd37().server(), Needs.ourServer())) {
                List<String> taken = List.of("--listen-client-urls=http://" + first.address());
                ServerSetup second = ServerSetup.recorded(temp.resolve(command.name()), taken);
                try (ServerProcess server = ServerProcess.launch(command, second)) {
                    assertThat(server.awaitExit(END_MAX)).as(command.name()).isEqualTo(1);
                    assertThat(server.log().tail(1000))
                            .contains("listen tcp 127.0.0.1:" + first.clientPort() + ": bind: address already in use");
                }
            }
        }
    }

    /**
     * The member waits for another process's lock on the database, logs a line after ten seconds, and serves once it
     * has the lock.
     */
    @Test
    void aLockedDatabaseIsWaitedFor(@TempDir Path temp) throws Exception {
        for (ServerCommand command : List.of(Needs.etcd37().server(), Needs.ourServer())) {
            ServerSetup setup = ServerSetup.recorded(temp.resolve(command.name()), List.of());
            ServerProcess.start(command, setup).stop();
            // A separate process holds the lock with flock(1) on the whole file, the same lock that etcd and this
            // server take.
            Process holder = new ProcessBuilder(
                            "flock", setup.dataDir().resolve("member/snap/db").toString(), "sleep", "600")
                    .start();
            try (ServerProcess server = ServerProcess.launch(command, setup)) {
                server.log().await("db file is flocked by another process, or taking too long", END_MAX);
                assertThat(server.exit()).as(command.name()).isNull();
                holder.descendants().forEach(ProcessHandle::destroy);
                holder.toHandle().destroy();
                server.requireReady(END_MAX);
                try (EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
                    client.awaitReads();
                }
            } finally {
                holder.descendants().forEach(ProcessHandle::destroyForcibly);
                holder.destroyForcibly();
            }
        }
    }

    @Test
    void directoriesOpenToOthersAreWarnedOfInTheSameWords(@TempDir Path temp) throws Exception {
        Path directory = temp.resolve("data");
        for (ServerCommand command : List.of(Needs.etcd37().server(), Needs.ourServer())) {
            ServerProcess.start(command, ServerSetup.recorded(directory, List.of()))
                    .stop();
            for (String part : List.of("", "member", "member/snap", "member/wal")) {
                Files.setPosixFilePermissions(directory.resolve(part), PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            try (ServerProcess server = ServerProcess.start(command, ServerSetup.recorded(directory, List.of()))) {
                List<String> warned = server.log().lines().stream()
                        .filter(line -> line.contains("check file permission"))
                        .map(line -> line.substring(line.indexOf("\"msg\""), line.indexOf('}')))
                        .toList();
                assertThat(warned)
                        .as(command.name())
                        .isEqualTo(List.of("", "/member", "/member/snap").stream()
                                .map(part -> "\"msg\":\"check file permission\",\"error\":\"directory \\\"" + directory
                                        + part
                                        + "\\\" exist, but the permission is \\\"drwxr-xr-x\\\". The recommended"
                                        + " permission is \\\"-rwx------\\\" to prevent possible unprivileged access"
                                        + " to the data\"")
                                .toList());
                server.stop();
            }
        }
    }
}
