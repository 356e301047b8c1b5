package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import io.binnacle.toolkit.web.Response;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replays the HTTP exchanges recorded from etcd-backup-restore beside real etcd. Steps are named by scenario and line.
 * The differences are in docs/compat.md. Besides those listed here, a signal always ends the server with code 0,
 * damaged data is kept, and Leases are patched without discovery.
 */
@Covers(
        seconds = 80,
        paths = {"etcdbrctl/sidecar/", "toolkit/web/"})
class RecordedHttpIT {
    /** Responses that caught the server between two states. Asking for them would test the machine's speed. */
    private static final String RACES = "lifecycle:(31|32|55|56|57|61|62|63)|restore:4|wrapper:5";

    /** Headers about the transfer of a file, and the length of bodies that hold times and paths. */
    private static final String UNCOMPARED = "Content-Length|Transfer-Encoding|Accept-Ranges|Last-Modified";

    /** The steps that differ, each with a pattern for the status and the body. */
    private static final Map<String, String> DIFFERENCES = Map.of(
            // A path that starts with two slashes is not redirected.
            "lifecycle:13", "40[04] .*",
            // A delta that the newest base covers is not listed.
            "lifecycle:42", "200 .*Full-00000000-00000004-.*\"deltaSnapshots\":null}",
            // A damaged page is found, and the directory is restored.
            "crash:(9|13)", "200 Successful",
            // A refused initialization leaves the health as it was.
            "while-running:(9|10|12)", "200 .*true}",
            // A restore begins a new timeline, with a base of its own.
            "restore:22|wrapper:20", "200 .*Full-00000000-00000(052|13[67])-.*",
            // There is no etcd inside, and the profiles are the JVM's.
            "tls:6", "200 # HELP etcdbr_.*",
            "profiling:(3|6)", "200 .*(/debug/pprof/|java.lang.String).*",
            "profiling:(5|7|8)", "404 Unknown profile\n");

    @ParameterizedTest
    @ValueSource(strings = {"failed", "tls", "profiling"})
    void aShortScenarioReplays(String name, @TempDir Path home) throws Exception {
        replay(name, home);
    }

    /** These mostly wait for periods and timeouts, so they run side by side. */
    @LongTest
    @TestFactory
    List<DynamicTest> aLongScenarioReplays(@TempDir Path home) {
        SharedFolder.file("golden/backup");
        Needs.etcd37();
        List<DynamicTest> tests = new ArrayList<>();
        for (String name : List.of(
                "lifecycle",
                "restore",
                "wrapper",
                "leases",
                "no-store",
                "config",
                "follower",
                "no-leader",
                "crash",
                "while-running")) {
            FutureTask<String> run = new FutureTask<>(() -> {
                replay(name, home.resolve(name));
                return name;
            });
            Thread.ofPlatform().start(run);
            tests.add(DynamicTest.dynamicTest(name, run::get));
        }
        return tests;
    }

    private static void replay(String name, Path home) throws Exception {
        List<String> lines = Files.readAllLines(SharedFolder.file("golden/backup/http/" + name + ".jsonl"));
        try (HttpScenario scenario = new HttpScenario(Texts.json(lines.getFirst()), home)) {
            for (int line = 2; line <= lines.size(); line++) {
                String place = name + ":" + line;
                try {
                    take(scenario, Texts.json(lines.get(line - 1)), place);
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError(place + ": " + e.getMessage() + "\n" + scenario.pod.log(), e);
                }
            }
            if (name.equals("crash")) assertThat(scenario.pod.dataDir).isDirectoryContaining("glob:**/quarantine-*");
        }
    }

    private static void take(HttpScenario scenario, JsonNode step, String place) throws Exception {
        if (step.has("do")) {
            scenario.perform(step);
        } else if (place.equals("tls:8")) { // plain HTTP on the TLS port gets no response
            assertThatThrownBy(() -> scenario.pod.get("/healthz")).isInstanceOf(UncheckedIOException.class);
        } else if (!place.matches(RACES)) {
            compare(scenario, step, place);
        }
    }

    private static void compare(HttpScenario scenario, JsonNode step, String place) throws Exception {
        JsonNode recorded = step.get("response");
        Optional<String> other =
                DIFFERENCES.keySet().stream().filter(place::matches).findFirst().map(DIFFERENCES::get);
        String body = recorded.path("body").asText();
        boolean shortened = body.endsWith("...") || place.equals("tls:5");
        String same = Pattern.quote(
                        recorded.get("status") + " " + HttpScenario.timeless(scenario.local(body.replace("...", ""))))
                + (shortened ? ".*" : "");
        Pattern expected = Pattern.compile(other.orElse(same), Pattern.DOTALL);
        // These only read, and tell what the server has noticed so far.
        boolean follows = step.at("/request/path").asText().matches("/healthz|/config|/snapshot/latest");
        long deadline = System.nanoTime() + Pod.PATIENCE.toNanos();
        Response response = scenario.send(step.get("request"));
        while ((follows || shown(response).equals("200 Progress"))
                && !expected.matcher(shown(response)).matches()
                && System.nanoTime() - deadline < 0) {
            Waiting.pause(Duration.ofMillis(50));
            response = scenario.send(step.get("request"));
        }
        assertThat(shown(response)).matches(expected);
        if (other.isPresent()) return;
        for (Map.Entry<String, JsonNode> header : recorded.get("headers").properties()) {
            if (header.getKey().matches(UNCOMPARED)) continue;
            assertThat(response.headers())
                    .containsEntry(
                            header.getKey().toLowerCase(Locale.ROOT),
                            header.getValue().asText());
        }
    }

    private static String shown(Response response) {
        return response.status() + " " + HttpScenario.timeless(response.body().toUtf8());
    }
}
