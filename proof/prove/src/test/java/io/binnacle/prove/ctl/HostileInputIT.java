package io.binnacle.prove.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.base.text.RawText;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ProcessTool;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Tool;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Both etcdctl implementations print the same output for pathological input. Each runs against its own real server, and
 * both servers have the same history.
 */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@LongTest
@Covers(
        seconds = 20,
        paths = {"tools/etcdctl/src/main", "lib/command/"})
final class HostileInputIT {
    private static final Duration RUN_MAX = Duration.ofSeconds(60);
    private static final int ROUNDS = Seed.count(60);
    private static final List<String> GET_FLAGS = List.of(
            "--limit",
            "--rev",
            "--prefix",
            "--hex",
            "-w",
            "--command-timeout",
            "--debug",
            "--order",
            "--consistency",
            "--keys-only",
            "--max-mod-rev",
            "--endpoints",
            "--dial-timeout",
            "--max-recv-bytes",
            "-x",
            "--",
            "-",
            "--stream",
            "--help");
    private static final List<String> FLAG_VALUES = List.of(
            "",
            "0",
            "-1",
            "1",
            "0x10",
            "1e3",
            "9223372036854775808",
            "true",
            "yes",
            "5s",
            "5",
            "1h1",
            "ASCEND",
            "l",
            "json",
            "\"",
            "a,b",
            "key",
            "\u00e9",
            "=",
            " ");
    private static final List<String> FORMS = List.of("simple", "json", "fields", "protobuf", "table", "bogus");

    private final long seed = Seed.value();
    private final Random random = new Random(seed);
    private final List<Node> servers = new ArrayList<>();
    private Side ours;
    private Side theirs;

    private record Said(int exit, String stdout, String stderr) {}

    /** One of the two tools and its dedicated server. */
    private record Side(Tool tool, String endpoint, Path directory) {
        Said run(List<String> arguments, byte[] input) {
            Map<String, String> environment = new HashMap<>(Map.of("PATH", System.getenv("PATH")));
            if (!arguments.contains("--endpoints")) { // setting both flag and variable is an error
                environment.put("ETCDCTL_ENDPOINTS", endpoint);
            }
            RunningTool run = tool.start(arguments, environment, directory, input, false);
            Integer exit = run.await(RUN_MAX);
            String stderr = run.errors()
                    .lines()
                    .filter(line -> !line.startsWith("{\"level\""))
                    .map(line -> line.replace(endpoint, "ENDPOINT"))
                    .collect(Collectors.joining("\n"));
            return new Said(exit == null ? -1 : exit, HexFormat.of().formatHex(run.stdout()), stderr);
        }
    }

    /** Runs the tool through a shell, because the arguments are raw bytes, which the JVM cannot pass to a process. */
    private static Tool real(RealEtcd etcd) {
        return (arguments, environment, directory, stdin, open) -> {
            StringBuilder script =
                    new StringBuilder("exec '").append(etcd.ctl()).append('\'');
            for (String word : arguments) {
                script.append(" $'");
                for (byte b : RawText.bytes(word)) {
                    boolean plain = b >= '0' && b <= 'z' && b != '\\'; // the shell's own argument has a length limit
                    script.append(plain ? String.valueOf((char) b) : String.format("\\x%02x", b & 0xff));
                }
                script.append('\'');
            }
            return new ProcessTool(List.of("bash", "-c", script.toString()))
                    .start(List.of(), environment, directory, stdin, open);
        };
    }

    @BeforeEach
    void start(@TempDir Path temp) throws StartFailure {
        ours = withServer(new InProcessTool(Etcdctl::run), temp);
        theirs = withServer(real(Needs.etcd37()), temp);
    }

    private Side withServer(Tool tool, Path temp) throws StartFailure {
        servers.add(Node.serving(Needs.etcd37().server(), temp.resolve("data" + servers.size())));
        return new Side(tool, servers.getLast().address(), temp);
    }

    @AfterEach
    void stop() {
        servers.forEach(Node::close);
    }

    private void same(byte[] input, List<String> arguments) {
        Said expected = theirs.run(arguments, input);
        String shown = arguments.toString();
        assertThat(ours.run(arguments, input))
                .as("seed %d: %s", seed, shown.substring(0, Math.min(300, shown.length())))
                .isEqualTo(expected);
    }

    private void same(String... arguments) {
        same(new byte[0], List.of(arguments));
    }

    /** Random bytes that a command line can hold: anything but zero. */
    private String word(int lengthMax) {
        byte[] bytes = new byte[1 + random.nextInt(lengthMax)];
        random.nextBytes(bytes);
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = bytes[i] == 0 || random.nextInt(3) == 0
                    ? (byte) "\"\\<&>é\u2028 \n\t\u007f".charAt(random.nextInt(5))
                    : bytes[i];
        }
        bytes[0] = bytes[0] == '-' ? (byte) 'x' : bytes[0];
        return RawText.of(bytes);
    }

    @Test
    void binaryKeysAndValuesComeOutTheSameInEveryForm() {
        for (int round = 0; round < ROUNDS; round++) {
            String key = word(20);
            byte[] value = new byte[random.nextInt(60)];
            random.nextBytes(value);
            String form = FORMS.get(random.nextInt(FORMS.size() - 1));
            switch (random.nextInt(6)) {
                case 0 -> same("put", key, word(30), "-w", form, "--prev-kv");
                case 1 -> same(value, List.of("put", key, "-w", form));
                case 2 -> same("get", "", "--prefix", "-w", form, "--hex");
                case 3 -> same("get", key.substring(0, 1), "--prefix", "--keys-only", "-w", form);
                case 4 -> same("del", key.substring(0, 1), "--prefix", "--prev-kv", "-w", form);
                default -> same("get", "", "--from-key", "--sort-by=VALUE", "--order=DESCEND", "--limit=7", "-w", form);
            }
        }
    }

    @Test
    void longKeysAndHugeScriptsAreAnsweredTheSame() {
        String mega = "k".repeat(1 << 20);
        same(script("put " + mega + " v"), List.of("txn", "-w", "json"));
        same("get", "k", "--prefix", "--count-only", "-w", "fields");
        same("get", "k", "--prefix", "-w", "simple");
        same(script("put " + mega + mega + " v"), List.of("txn"));
        same(script("put \"\\x00\\xff\\u00e9\" '\"'", "get \"\\x00\" \"\\xff\""), List.of("txn", "-w", "fields"));
        StringBuilder many = new StringBuilder();
        for (int i = 0; i < 20_000; i++) many.append("put key").append(i).append(" value\n");
        same(script(many.toString().strip()), List.of("txn"));
        same(new byte[3_000_000], List.of("put", "big"));
        same(new byte[1_000_000], List.of("put", "big"));
        same("put", "long", "v".repeat(100_000));
        for (String line : List.of(
                "",
                "put",
                "put a",
                "bogus a b",
                "get a --bogus",
                "put a \"\\q\"",
                "mod(\"a\") > \"0\"",
                "\"",
                "'",
                "put 'a b' \"c",
                "get --limit x a")) {
            same(script(line), List.of("txn"));
            same((line + "\n\n\n\n").getBytes(StandardCharsets.UTF_8), List.of("txn"));
        }
        byte[] noise = new byte[5_000];
        random.nextBytes(noise);
        Said theirNoise = theirs.run(List.of("txn"), noise);
        assertThat(ours.run(List.of("txn"), noise).exit).as("seed %d", seed).isEqualTo(theirNoise.exit);
    }

    private static byte[] script(String... operations) {
        return ("\n" + String.join("\n", operations) + "\n\n\n").getBytes(StandardCharsets.UTF_8);
    }

    @Test
    @FullTest
    void wrongTypesAndFlagsInAnyPlaceAreAnsweredTheSame() {
        same("put", "key", "value");
        for (int round = 0; round < 2 * ROUNDS; round++) {
            List<String> words = new ArrayList<>(List.of("get", "key"));
            for (int i = random.nextInt(4); i >= 0; i--) {
                String flag = GET_FLAGS.get(random.nextInt(GET_FLAGS.size()));
                String value = FLAG_VALUES.get(random.nextInt(FLAG_VALUES.size()));
                switch (random.nextInt(3)) {
                    case 0 -> words.add(flag);
                    case 1 -> words.add(flag + "=" + value);
                    default -> words.addAll(List.of(flag, value));
                }
            }
            if (random.nextInt(3) == 0) Collections.rotate(words, random.nextInt(words.size()));
            // Skip flags whose output depends on timing.
            if (words.stream().noneMatch(w -> w.startsWith("--endpoints") || w.startsWith("--debug"))) {
                same(new byte[0], words);
            }
        }
    }

    @Test
    void thousandsOfEndpointsDoNotHideTheOneThatAnswers() {
        for (Side side : List.of(ours, theirs)) {
            List<String> endpoints = new ArrayList<>(Collections.nCopies(2_000, "127.0.0.1:1"));
            endpoints.add(random.nextInt(endpoints.size()), side.endpoint);
            var put =
                    List.of("put", "key", "value", "--command-timeout=30s", "--endpoints", String.join(",", endpoints));
            assertThat(side.run(put, new byte[0]).exit).isZero();
        }
        same("get", "key", "--endpoints", ",".repeat(3_000), "--command-timeout=300ms");
    }
}
