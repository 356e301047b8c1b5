package io.binnacle.prove.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Skip;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The launcher prints nothing of its own. Standard output and error are byte-identical whether the class cache is
 * absent, being built, valid, corrupted or inaccessible.
 */
@Covers(
        seconds = 125,
        paths = {"bin/etcd", "bin/.jdk", "bin/.host", "bin/.tool"})
final class LauncherIT {
    private static final Duration TRAINING_MAX = Duration.ofMinutes(5);
    private static final Map<String, String> AT_ONCE = Map.of("BINNACLE_AOT", "on", "BINNACLE_AOT_DELAY_SECONDS", "0");
    private static final Map<String, String> OFF = Map.of("BINNACLE_AOT", "off");
    private static final List<String> VERSION = List.of("--version");
    private static final List<String> WRONG = List.of("--no-such-flag");

    /** A run's output and exit code. */
    private record Said(int exit, String stdout, String stderr) {}

    @LongTest
    @Test
    void coldStaleAndReadOnlyStartsSayTheSameBytes(@TempDir Path temp) throws Exception {
        Needs.ourServer();
        Path copy = temp.resolve("copy");
        copyProgram("server/etcd", copy);
        Path caches = copy.resolve("server/etcd/target/dist/aot");
        Said version = run(copy, VERSION, OFF);
        Said wrong = run(copy, WRONG, OFF);
        assertThat(version.exit).isZero();
        assertThat(version.stderr).isEmpty();
        assertThat(wrong.exit).isEqualTo(2);
        assertThat(wrong.stderr).startsWith("flag provided but not defined: -no-such-flag\n");

        // Two concurrent first starts: one of them trains the cache, and neither mentions it.
        CompletableFuture<Said> other = CompletableFuture.supplyAsync(() -> run(copy, VERSION, AT_ONCE));
        assertThat(run(copy, VERSION, AT_ONCE)).as("a first start").isEqualTo(version);
        assertThat(other.join()).as("another first start").isEqualTo(version);
        Waiting.until("the cache", TRAINING_MAX, () -> {
            if (isTrained(caches)) return true;
            // Training may fail, for example by timing out, in which case the next start retries.
            if (names(caches).stream().noneMatch(name -> name.startsWith("training"))) run(copy, VERSION, AT_ONCE);
            return false;
        });
        Waiting.until(
                "nothing left of the training",
                TRAINING_MAX,
                () -> names(caches).stream().noneMatch(name -> name.startsWith("training")));
        assertThat(names(caches).stream().filter(name -> name.endsWith(".aot"))).hasSize(1);

        same("with the cache", copy, version, wrong);
        serves("with the cache", copy, temp.resolve("warm"));

        Path cache = cacheIn(caches);
        try (FileChannel open = FileChannel.open(cache, StandardOpenOption.WRITE)) {
            open.truncate(open.size() / 2);
        }
        same("with half a cache", copy, version, wrong);
        serves("with half a cache", copy, temp.resolve("half"));
        Files.writeString(cache, "no cache at all");
        same("with a cache that is none", copy, version, wrong);

        Files.delete(cache);
        readOnly(copy, version, wrong, temp.resolve("ro"));
    }

    @LongTest
    @Test
    void aToolSaysTheSameTheSlowWayAndTheQuickWay(@TempDir Path temp) throws Exception {
        Path dist = Repository.root().resolve("tools/etcdctl/target/dist");
        if (!Files.exists(dist.resolve("complete"))) throw Skip.absent("a build of etcdctl");
        Path copy = temp.resolve("a copy's place"); // a name that a shell must quote
        copyProgram("tools/etcdctl", copy);
        Path note = copy.resolve("tools/etcdctl/target/dist/quick");
        List<String> words = List.of("get", "a b", "c'd", "$e", "--no-such-flag");
        Path etcdctl = copy.resolve("bin/etcdctl");
        Path link = Files.createSymbolicLink(temp.resolve("link"), etcdctl);
        Said slow = tool(etcdctl, words, OFF);
        assertThat(slow.exit).isEqualTo(1);
        assertThat(slow.stderr).startsWith("Error: unknown flag: --no-such-flag\n");

        assertThat(tool(etcdctl, words, AT_ONCE)).as("a first start").isEqualTo(slow);
        Path caches = copy.resolve("tools/etcdctl/target/dist/aot");
        Waiting.until("the cache", TRAINING_MAX, () -> isTrained(caches));
        assertThat(note).doesNotExist();
        assertThat(tool(etcdctl, words, AT_ONCE)).as("a second start").isEqualTo(slow);
        assertThat(note).exists();
        assertThat(tool(etcdctl, words, AT_ONCE)).as("the quick way").isEqualTo(slow);
        assertThat(tool(link, words, AT_ONCE)).as("through a link").isEqualTo(slow);
        Stream<String> there = Stream.of(
                "-c", "cd \"$0\" && sh etcdctl \"$@\"", copy.resolve("bin").toString());
        Said argument =
                tool(Path.of("/bin/sh"), Stream.concat(there, words.stream()).toList(), AT_ONCE);
        assertThat(argument).as("as a shell's argument").isEqualTo(slow);
        Files.writeString(cacheIn(caches), "no cache at all");
        assertThat(tool(etcdctl, words, AT_ONCE))
                .as("with a cache that is none")
                .isEqualTo(slow);
        assertThat(tool(etcdctl, words, OFF)).as("the slow way again").isEqualTo(slow);

        Path other = temp.resolve("other");
        Directories.copy(copy, other);
        Directories.delete(copy.resolve("tools/etcdctl/target/dist/lib"));
        assertThat(tool(other.resolve("bin/etcdctl"), words, AT_ONCE))
                .as("a copy, by its own files")
                .isEqualTo(slow);
    }

    @Test
    void aClusterWhoseMembersEndLeavesTheirLogs(@TempDir Path temp) throws Exception {
        Needs.ourServer();
        String port = Integer.toString(ServerSetup.freePort());
        Map<String, String> variables = Map.of("TMPDIR", temp.toString(), "PORT", port, "BINNACLE_AOT", "off");
        Said said = tool(Repository.root().resolve("bin/cluster"), List.of("--no-such-flag"), variables);
        assertThat(said.exit).isEqualTo(1);
        String named = said.stderr.lines().findFirst().orElseThrow();
        assertThat(named).matches("member m[123] has exited; see .*\\.log");
        assertThat(Path.of(named.substring(named.indexOf('/'))))
                .content()
                .startsWith("flag provided but not defined: -no-such-flag\n");
    }

    /** Starts the programs as a service would be started, with no locale in the environment. */
    @Test
    void withoutALocaleNothingIsLostThatIsNotAscii(@TempDir Path temp) throws Exception {
        Needs.ourServer();
        String bin = Repository.root().resolve("bin").toString();
        // Its JVM flags are not those of the other tests, so it would first train a cache of its own.
        List<String> line =
                List.of("env", "-u", "LANG", "-u", "LC_CTYPE", "LC_ALL=POSIX", "BINNACLE_AOT=off", bin + "/etcd");
        ServerCommand command = new ServerCommand("no locale", "", line);
        ServerSetup setup =
                ServerSetup.recorded(temp.resolve("dónde"), List.of("--warning-unary-request-duration=900µs"));
        try (ServerProcess _ = ServerProcess.start(command, setup)) {
            assertThat(temp.resolve("dónde/member")).isDirectory();
            Map<String, String> posix = Map.of("LC_ALL", "POSIX", "ETCDCTL_ENDPOINTS", setup.clientAddress());
            assertThat(tool(Path.of(bin, "etcdctl"), List.of("put", "clé", "ключ"), posix))
                    .isEqualTo(new Said(0, "OK\n", ""));
            assertThat(tool(Path.of(bin, "etcdctl"), List.of("get", "clé"), posix))
                    .isEqualTo(new Said(0, "clé\nключ\n", ""));
        }
    }

    /** Copies the launchers and a module's build, but not its caches, which another test may be training. */
    private static void copyProgram(String module, Path copy) throws IOException {
        String dist = module + "/target/dist";
        Files.createDirectories(copy.resolve(dist));
        for (String part : List.of("bin", dist + "/lib", dist + "/complete")) {
            Directories.copy(Repository.root().resolve(part), copy.resolve(part));
        }
    }

    private static Said tool(Path program, List<String> words, Map<String, String> variables) {
        ToolRun run = ToolRun.of(
                Stream.concat(Stream.of(program.toString()), words.stream()).toList(), "", variables);
        return new Said(run.exit(), run.stdout(), run.stderr());
    }

    private static void readOnly(Path copy, Said version, Said wrong, Path data) throws StartFailure {
        String path = copy.toString();
        ToolRun bound = ToolRun.of("mount", "--bind", "-o", "ro", path, path);
        if (bound.exit() != 0) {
            System.out.println("skipped: this user may not mount a directory read-only: "
                    + bound.stderr().strip());
            return;
        }
        try {
            same("read-only", copy, version, wrong);
            serves("read-only", copy, data);
        } finally {
            ToolRun.of("umount", path).output();
        }
    }

    private static void same(String when, Path copy, Said version, Said wrong) {
        assertThat(run(copy, VERSION, AT_ONCE)).as(when).isEqualTo(version);
        assertThat(run(copy, WRONG, AT_ONCE)).as(when).isEqualTo(wrong);
    }

    private static Said run(Path copy, List<String> flags, Map<String, String> variables) {
        return tool(copy.resolve("bin/etcd"), flags, variables);
    }

    /** Checks that a complete server run writes only JSON lines. */
    private static void serves(String when, Path copy, Path data) throws StartFailure {
        ServerCommand command = new ServerCommand(
                when,
                "",
                List.of("env", "BINNACLE_AOT=on", copy.resolve("bin/etcd").toString()));
        try (Node member = Node.serving(command, data)) {
            ServerProcess server = member.process();
            server.stop();
            assertThat(server.log().lines()).as(when).allMatch(line -> line.startsWith("{\"level\":\""));
        }
    }

    private static Path cacheIn(Path caches) {
        return caches.resolve(names(caches).stream()
                .filter(name -> name.endsWith(".aot"))
                .findFirst()
                .orElseThrow());
    }

    private static boolean isTrained(Path caches) {
        return names(caches).stream().anyMatch(name -> name.endsWith(".aot") && !name.startsWith("training"));
    }

    private static List<String> names(Path directory) {
        if (!Files.isDirectory(directory)) return List.of();
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(path -> String.valueOf(path.getFileName())).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
