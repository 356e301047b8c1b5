package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.LongTest;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The resident etcdctl of etcd's test suites keeps each call's output and exit code. */
final class ResidentIT {
    private static final String LAUNCHER = "proof/interop/resident";
    private static final int CALLS = 40;

    /** The start of a fake resident: waits for a call, then sends its standard output to the caller. */
    private static final String FAKE_RESIDENT = """
        folder=$0/resident-$UID
        mkdir "$folder"
        mkfifo "$folder/ask"
        exec 8<>"$folder/ask" 9>"$folder/lock"
        flock 9
        touch -d '1 minute ago' "$0/dist/complete"
        echo $$ >"$folder/pid"
        echo ready
        read -r caller words answers <&8
        exec >"/proc/$caller/fd/$answers"
        """;

    private static final String SUCCESSOR_HOLDS_THE_LOCK = "tail --pid=$caller -f /dev/null &";

    @LongTest
    @Test
    void eachOfManyCallsGetsItsOwnAnswerAndOneThatIsKilledIsReplaced(@TempDir Path temp) throws Exception {
        try (ServerProcess server =
                ServerProcess.start(Needs.ourServer(), ServerSetup.recorded(temp.resolve("data"), List.of()))) {
            String endpoint = server.setup().clientAddress();
            try (var client = new EtcdClient(endpoint, "")) {
                client.awaitReads();
            }
            long first = resident(endpoint, 0);
            assertThat(modes())
                    .as("nobody else sees what is asked")
                    .containsExactly("resident rwx------", "ask rw-------");

            List<CompletableFuture<ToolRun>> calls = new ArrayList<>();
            for (int i = 0; i < CALLS; i++) {
                int number = i;
                calls.add(CompletableFuture.supplyAsync(
                        () -> call(endpoint, "value " + number + "\0\\n", "put", "key" + number)));
            }
            for (CompletableFuture<ToolRun> call : calls) {
                assertThat(call.join().output()).isEqualTo("OK\n");
            }
            for (int i = 0; i < CALLS; i++) {
                assertThat(call(endpoint, "", "get", "key" + i, "--print-value-only")
                                .output())
                        .isEqualTo("value " + i + "\0\\n\n");
            }
            assertThat(call(endpoint, "", "get", "key", "--prefix", "--hex").output())
                    .as("output that is too long for a line goes through a file")
                    .hasSizeGreaterThan(1024)
                    .hasLineCount(2 * CALLS);
            assertThat(call(endpoint, "\nput a b\n\n\n", "txn", "--interactive").output())
                    .as("a dialogue runs once, in its own process")
                    .containsOnlyOnce("compares:")
                    .contains("SUCCESS");
            assertThat(call(endpoint, "", "get").exit()).isEqualTo(128);

            ProcessHandle.of(first).orElseThrow().destroyForcibly();
            assertThat(resident(endpoint, first)).isNotEqualTo(first);
        }
    }

    @Test
    void anAnswerIsReadWholeThoughItsPartsComeSlowly(@TempDir Path temp) throws Exception {
        ToolRun run = answeredBy(temp, """
            sleep 1.5
            printf 'taken\\nout one\\\\0040t'
            sleep 1.5
            printf 'wo\\\\0012\\nexit 7\\n'
            """);

        assertThat(run.stdout()).isEqualTo("one two\n");
        assertThat(run.stderr()).isEmpty();
        assertThat(run.exit()).isEqualTo(7);
    }

    @Test
    void aReadThatConsumesInputAsItTimesOutLosesNothing(@TempDir Path temp) throws Exception {
        // The first timed read that succeeds reports a timeout instead, once the resident has exited.
        Path lateRead = Files.writeString(temp.resolve("late-read"), """
            read() {
              builtin read "$@" || return
              [[ $* == *-t* && ! -v late ]] || return 0
              late=yes
              flock "$folder/lock" echo late >&2
              return 142
            }
            """);

        ToolRun run = answeredBy(temp, "printf 'taken\\nout OK\\nexit 0\\n'", Map.of("BASH_ENV", lateRead.toString()));

        assertThat(run.stderr()).isEqualTo("late\n");
        assertThat(run.stdout()).isEqualTo("OK");
        assertThat(run.exit()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"garbled OK", "outfile absent"})
    void outputThatCannotBePassedOnFailsTheCall(String line, @TempDir Path temp) throws Exception {
        ToolRun run = answeredBy(temp, "printf 'taken\\n" + line + "\\nexit 0\\n'");

        assertThat(run.stderr()).contains("cannot pass on", line);
        assertThat(run.exit()).isEqualTo(1);
    }

    @Test
    void aCallThatWasTakenIsNotRepeatedWhenTheResidentExits(@TempDir Path temp) throws Exception {
        ToolRun run = answeredBy(temp, "echo taken");

        assertThat(run.stdout()).isEmpty();
        assertThat(run.stderr()).contains("may have taken effect");
        assertThat(run.exit()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit", "echo taken; echo no", SUCCESSOR_HOLDS_THE_LOCK})
    void aCallThatTheResidentDidNotRunGoesToEtcdctl(String script, @TempDir Path temp) throws Exception {
        ToolRun run = answeredBy(temp, script);

        assertThat(run.stdout()).isEqualTo("etcdctl get a\n");
        assertThat(run.exit()).isZero();
    }

    /** Runs a copy of the launcher against a scripted resident and a stub etcdctl. */
    private static ToolRun answeredBy(Path root, String script) throws IOException {
        return answeredBy(root, script, Map.of());
    }

    private static ToolRun answeredBy(Path root, String script, Map<String, String> environment) throws IOException {
        Path launcher = root.resolve(LAUNCHER);
        Files.createDirectories(root.resolve("proof/interop"));
        Files.copy(Repository.root().resolve(LAUNCHER), launcher);
        Path etcdctl = Files.createDirectory(root.resolve("bin")).resolve("etcdctl");
        Files.writeString(etcdctl, "#!/bin/sh\necho etcdctl \"$@\"\n");
        Files.setPosixFilePermissions(etcdctl, PosixFilePermissions.fromString("rwx------"));
        Path target = root.resolve("tools/etcdctl/target");
        Files.createDirectories(target.resolve("dist"));
        Process fake = new ProcessBuilder("bash", "-euc", FAKE_RESIDENT + script, target.toString()).start();
        try {
            assertThat(fake.inputReader().readLine()).isEqualTo("ready");
            return ToolRun.of(List.of(launcher.toString(), "get", "a"), "", environment);
        } finally {
            fake.destroyForcibly();
        }
    }

    private static ToolRun call(String endpoint, String input, String... words) {
        List<String> command =
                new ArrayList<>(List.of(Repository.root().resolve(LAUNCHER).toString(), "--endpoints=" + endpoint));
        command.addAll(List.of(words));
        return ToolRun.of(command, input, Map.of());
    }

    /** Makes calls until a resident other than the given one is running, and returns its process id. */
    private static long resident(String endpoint, long notThis) throws InterruptedException {
        Waiting.until("a resident etcdctl", Duration.ofMinutes(2), () -> {
            assertThat(call(endpoint, "", "get", "nothing").exit()).isZero();
            long found = known();
            return found != 0 && found != notThis && ProcessHandle.of(found).isPresent();
        });
        return known();
    }

    /** The file modes of the resident's directory and of the request pipe in it. */
    private static List<String> modes() throws IOException {
        try (Stream<Path> folders = Files.list(Repository.root().resolve("tools/etcdctl/target"))) {
            Path folder = folders.filter(it -> Files.exists(it.resolve("ask")))
                    .findFirst()
                    .orElseThrow();
            return List.of(
                    "resident " + PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)),
                    "ask " + PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("ask"))));
        }
    }

    private static long known() {
        try (Stream<Path> folders = Files.list(Repository.root().resolve("tools/etcdctl/target"))) {
            for (Path each : folders.filter(it -> it.getFileName().toString().startsWith("resident-"))
                    .toList()) {
                String pid = Files.exists(each.resolve("pid"))
                        ? Files.readString(each.resolve("pid")).strip()
                        : "";
                if (!pid.isEmpty()) return Long.parseLong(pid);
            }
            return 0;
        } catch (IOException gone) {
            return 0; // it has just exited
        }
    }
}
