package io.binnacle.etcdbrctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.SharedFolder;
import io.binnacle.command.Console;
import io.binnacle.etcdbrctl.cli.Invocations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Compares flags and outcomes with those recorded from etcd-backup-restore. The differences are in docs/compat.md. */
@Tag("slow")
class RecordedCommandLineTest {
    private static final Pattern FLAG =
            Pattern.compile("(?m)^ +((?:-\\w, )?--[\\w-]+(?: \\w+)?)  .*?( \\(default [^()]*\\))?$");
    private static final Pattern FATAL = Pattern.compile("level=fatal msg=\"((?:\\\\.|[^\"\\\\])*+)\"");

    private static final Map<String, String> OTHER_FLAGS = Map.of(
            "--insecure-skip-tls-verify (default true)",
            "--insecure-skip-tls-verify",
            "--initial-advertise-peer-urls stringArray (default [http://localhost:2380])",
            "--initial-advertise-peer-urls strings (default [http://localhost:2380])");

    /** The cases that end otherwise: the exit code, a space, and words of the log. */
    private static final Map<String, String> OTHER_OUTCOMES = Map.of(
            "extra-argument", "1 accepts 0 arg(s)",
            "restore-(empty-bucket|missing-bucket|no-store|wrong-prefix)|compact-empty-bucket",
                    "1 there is no backup in",
            "restore-into-non-empty-directory", "0 Successfully restored",
            "bad-compression-policy|unknown-provider", "1 failed to get etcd latest revision", // zstd and local work
            "initialize-restores-without-pod-name", "0 Restored revision 136",
            "server-no-pod-name", "0 Stopping",
            // The rest differ only in their words.
            "cron-descriptors|cron-time-zone|unreachable-etcd", "1 failed to get etcd latest revision: etcd at",
            "compact-needs-kubernetes", "1 no configuration has been provided",
            "server-cert-missing", "1 CWD/c: no such file or directory");

    private record Outcome(int exit, String out, String err) {}

    private static Outcome run(List<String> arguments, Map<String, String> environment, Path directory)
            throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        // The server would run for ever, so its thread is interrupted when it logs its start.
        AtomicBoolean stopped = new AtomicBoolean();
        ByteArrayOutputStream err = new ByteArrayOutputStream() {
            @Override
            public void flush() {
                if (toString(UTF_8).contains("Serving HTTP") && !stopped.getAndSet(true)) {
                    Thread.currentThread().interrupt();
                }
            }
        };
        Console console = Console.detached(environment, directory, out, err);
        FutureTask<Integer> exit = new FutureTask<>(() -> Etcdbrctl.run(arguments, console));
        Thread.ofPlatform().daemon().start(exit);
        return new Outcome(exit.get(2, TimeUnit.MINUTES), out.toString(UTF_8), err.toString(UTF_8));
    }

    private static Stream<String> flags(String help) {
        return FLAG.matcher(help.replace(" (default 0s)", ""))
                .results()
                .map(flag -> flag.group(1) + Objects.requireNonNullElse(flag.group(2), ""));
    }

    @TestFactory
    List<DynamicTest> everyFlagHasItsRecordedShorthandTypeAndDefault() throws IOException {
        try (Stream<Path> files = Files.list(SharedFolder.file("golden/backup/cli/help"))) {
            return files.map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> {
                        String command = file.getFileName()
                                .toString()
                                .replace(".txt", "")
                                .replace("etcdbrctl", "")
                                .replace('-', ' ');
                        String ours =
                                run(List.of((command + " --help").strip().split(" ", -1)), Map.of(), Path.of("")).out;
                        String recorded = Files.readString(file);

                        assertThat(flags(recorded).map(flag -> OTHER_FLAGS.getOrDefault(flag, flag)))
                                .hasSameSizeAs(recorded.lines()
                                        .filter(line -> line.matches(" +-.*"))
                                        .toList())
                                .isSubsetOf(flags(ours).toList());
                        assertThat(flags(ours)).doesNotHaveDuplicates();
                    }))
                    .toList();
        }
    }

    @Test
    void aDurationMayHaveDaysAndAMistakeInOneIsOneLine() throws Exception {
        List<String> line = List.of("prune", "--keep-window=1w1.5d", "--store-timeout=2x");
        assertThat(run(line, Map.of(), Path.of("")).err.lines())
                .containsExactly("Error: invalid argument \"2x\" for \"--store-timeout\" flag: time: unknown unit \"x\""
                        + " in duration \"2x\" (see etcdbrctl prune --help)");
    }

    @TestFactory
    Stream<DynamicTest> everyCommandLineEndsAsRecorded(@TempDir Path temp) throws IOException {
        Path home = temp.resolve("home");
        Path bucket = SharedFolder.file("golden/backup/buckets/gzip-3.7/etcd-main/v2");
        for (String container : List.of("good", "work")) {
            Path copy = Files.createDirectories(home.resolve(container + "/etcd-main/v2"));
            for (String name : files(bucket)) Files.copy(bucket.resolve(name), copy.resolve(name));
        }
        Files.createDirectory(home.resolve("empty"));
        return SharedFolder.jsonLines("golden/backup/cli/outcomes.jsonl").stream()
                .map(row -> DynamicTest.dynamicTest(
                        row.get("case").asText(), () -> replay(row, home, Files.createTempDirectory(temp, "cwd"))));
    }

    private static void replay(JsonNode row, Path home, Path cwd) throws Exception {
        String name = row.get("case").asText();
        prepare(name, cwd);
        Map<String, String> environment =
                new HashMap<>(Map.of("HOME", home.toString(), "ETCD_CONF", cwd + "/etcd.yaml"));
        row.path("env")
                .properties()
                .forEach(pair ->
                        environment.put(pair.getKey(), pair.getValue().asText().replace("CWD", cwd.toString())));
        Outcome outcome;
        try (Socket unreachable = new Socket()) { // holds a port on which nothing listens
            unreachable.bind(Invocations.LOOPBACK);
            outcome = run(arguments(row, cwd, "http://127.0.0.1:" + unreachable.getLocalPort()), environment, cwd);
        }
        String expected = OTHER_OUTCOMES.keySet().stream()
                .filter(name::matches)
                .findFirst()
                .map(OTHER_OUTCOMES::get)
                .orElse(row.get("exit") + " " + complaint(row));
        assertThat(outcome.exit + " " + outcome.err.replace(cwd.toString(), "CWD"))
                .startsWith(expected.substring(0, 2))
                .contains(expected.substring(2));
        List<String> after = new ArrayList<>();
        row.path("after").forEach(file -> after.add(file.asText()));
        if (outcome.exit == 0 && !after.isEmpty()) {
            List<String> found = Stream.concat(files(cwd).stream(), files(home.resolve(container(row))).stream())
                    .map(file -> file.replaceFirst("-[0-9]{10}\\.gz", "-TIME.gz"))
                    .toList();
            assertThat(found).containsAll(after);
        }
        if (name.equals("initialize-clears-the-temp-directory")) {
            assertThat(cwd.resolve("t/file")).exists();
        }
    }

    private static String container(JsonNode row) {
        return row.get("args").toString().replaceFirst(".*\"--store-container\",\"(\\w+)\".*", "$1");
    }

    /** The recorded words, without the chain of Go's callers in front of them and without the usage text. */
    private static String complaint(JsonNode row) {
        String err = row.get("stderr").asText();
        if (err.startsWith("Error: ")) {
            return err.replaceFirst("\n\\{usage of (\\w+)}\n+", " (see etcdbrctl $1 --help)\n");
        }
        Matcher fatal = FATAL.matcher(err);
        return fatal.find() ? fatal.group(1).replaceFirst("^([Ff]ailed [^:]*: )+", "") : "";
    }

    /** Replaces recorded and default addresses, and shortens the waits for what never comes. */
    private static List<String> arguments(JsonNode row, Path cwd, String endpoint) {
        List<String> words = new ArrayList<>();
        row.get("args")
                .forEach(word ->
                        words.add(word.asText().replace("CWD", cwd.toString()).replaceFirst("^2s$", "50ms")));
        String command = words.isEmpty() ? "" : words.getFirst();
        if (words.contains("--endpoints")) {
            words.set(words.indexOf("--endpoints") + 1, endpoint);
        } else if (command.matches("snapshot|server|initialize")) {
            words.add("--endpoints=" + endpoint);
        }
        if (words.contains("zstd") || words.contains("local")) words.add("--etcd-connection-timeout=50ms");
        if (command.equals("server")) words.addAll(List.of("--server-address=127.0.0.1", "--server-port=0"));
        return words;
    }

    private static void prepare(String name, Path cwd) throws IOException {
        Files.writeString(cwd.resolve("etcd.yaml"), "name: default\n");
        switch (name) {
            case "restore-into-empty-directory" -> Files.createDirectory(cwd.resolve("d"));
            case "restore-into-non-empty-directory",
                    "initialize-empty-bucket-invalid-directory",
                    "initialize-no-store-invalid-directory" ->
                Files.createFile(Files.createDirectory(cwd.resolve("d")).resolve("file"));
            case "initialize-clears-the-temp-directory" ->
                Files.createFile(Files.createDirectory(cwd.resolve("t")).resolve("file"));
            case "server-config-file-malformed" -> Files.writeString(cwd.resolve("c.yaml"), "a: [b\n");
            case "server-config-file-unknown-key" ->
                Files.writeString(cwd.resolve("c.yaml"), "a: b\nleaderElectionConfig: {reelectionPeriod: 1s}\n");
            default -> {}
        }
    }

    private static List<String> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .toList();
        }
    }
}
