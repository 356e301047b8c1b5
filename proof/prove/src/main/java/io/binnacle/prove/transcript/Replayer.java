package io.binnacle.prove.transcript;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.RawCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** Replays or records one scenario against a fresh member. Not thread-safe; one instance per scenario. */
public final class Replayer implements AutoCloseable {
    private static final String RECORDED_VERSION = "3.7.1";
    private static final int DRAWS_MAX = 100;
    private static final Duration COMPACTION_MAX = Duration.ofSeconds(30);

    /**
     * Flags added to the recorded ones. The quota scenario was recorded within one commit interval. A commit between
     * its steps pushes the file over the quota, in etcd too, so a busy machine needs a longer interval.
     */
    private static final Map<String, List<String>> MORE_FLAGS = Map.of("quota", List.of("--backend-batch-interval=2s"));

    /**
     * How etcd may differ from its own recording. With two alarms raised, {@code /health} names either, since etcd
     * keeps them in a Go map. Binnacle must give the recorded answer.
     */
    private static final Map<String, List<String>> OTHER_ANSWERS_OF_ETCD =
            Map.of("maintenance step 60", List.of("reason expected \"ALARM NOSPACE\", got \"ALARM CORRUPT\""));

    private final Scenario scenario;
    private final Blanks blanks;
    private final HttpSteps http;
    private ServerProcess server;
    private RpcSteps rpc;

    private Replayer(Scenario scenario, ServerProcess server, boolean recording) {
        this.scenario = scenario;
        this.blanks = new Blanks(
                recording, new Variables(RECORDED_VERSION, server.command().version()));
        this.http = new HttpSteps(blanks);
        this.server = server;
        this.rpc = connect();
    }

    /**
     * Starts the server and replays the steps up to the last selected one. Earlier unselected steps also run, since
     * later ones build on them.
     *
     * @param directory an empty directory for data and files
     * @param wanted selects the steps to compare, numbered from 1
     */
    public static Report replay(Scenario scenario, ServerCommand command, Path directory, IntPredicate wanted)
            throws IOException, StartFailure {
        try (Replayer replayer = new Replayer(scenario, start(scenario, command, directory), false)) {
            return replayer.play(wanted);
        }
    }

    /** Plays a scenario that has no answers yet, and writes it to a file with those of the server. */
    public static void record(Scenario scenario, ServerCommand command, Path directory, Path file)
            throws IOException, StartFailure {
        try (Replayer replayer = new Replayer(scenario, start(scenario, command, directory), true)) {
            replayer.rpc.awaitLeader();
            for (JsonNode step : scenario.steps()) replayer.record(step);
        }
        scenario.write(file);
    }

    private static ServerProcess start(Scenario scenario, ServerCommand command, Path directory)
            throws IOException, StartFailure {
        for (Map.Entry<String, String> file : scenario.files().entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        List<String> flags = new ArrayList<>(MORE_FLAGS.getOrDefault(scenario.name(), List.of()));
        scenario.flags().forEach(flag -> flags.add(flag.replace("{dir}", directory.toString())));
        return ServerProcess.start(command, ServerSetup.recorded(directory.resolve("data"), flags));
    }

    private void record(JsonNode step) throws StartFailure {
        long hashes = server.log().count("storing ");
        int draws = 0;
        do {
            List<String> wrong = draws++ < DRAWS_MAX ? step(step) : List.of("no answer has what \"until\" names");
            if (!wrong.isEmpty()) throw new IllegalStateException(scenario.name() + ": " + step + ": " + wrong);
        } while (!step.path("answer").toString().contains(step.path("until").asText()));
        // HashKV answers otherwise until the compaction has ended. etcd then logs whether it is storing the hash.
        if (step.path("rpc").asText().endsWith("/Compact") && step.has("response")) {
            Waiting.until(
                    "the end of " + step, COMPACTION_MAX, () -> server.log().count("storing ") > hashes);
        }
    }

    private Report play(IntPredicate wanted) throws StartFailure {
        rpc.awaitLeader();
        int last = scenario.steps().size();
        while (last > 0 && !wanted.test(last)) last--;
        int compared = 0;
        TreeMap<Integer, List<String>> differences = new TreeMap<>();
        for (int number = 1; number <= last; number++) {
            List<String> differing = step(scenario.steps().get(number - 1));
            if (wanted.test(number)) {
                compared++;
                if (!differing.isEmpty() && !isOtherAnswerOfEtcd(number, differing)) differences.put(number, differing);
            }
        }
        return new Report(scenario.name(), compared, differences);
    }

    private boolean isOtherAnswerOfEtcd(int number, List<String> differing) {
        return server.command().isEtcd()
                && differing.equals(OTHER_ANSWERS_OF_ETCD.get(scenario.name() + " step " + number));
    }

    private List<String> step(JsonNode step) throws StartFailure {
        try {
            if (step.has("http")) {
                return http.http1(step, server.setup().clientPort());
            } else if (step.has("http2")) {
                return http.http2(step, server.setup().clientPort());
            } else if (step.has("restart")) {
                restart();
                return List.of();
            }
            return rpc.step(step);
        } catch (IOException | IllegalArgumentException e) {
            return List.of(e.toString());
        }
    }

    private void restart() throws StartFailure {
        rpc.close();
        server.stop();
        server = ServerProcess.start(server.command(), server.setup());
        rpc = connect();
        rpc.awaitLeader();
    }

    private RpcSteps connect() {
        return new RpcSteps(new RawCalls(server.setup().clientAddress()), blanks);
    }

    @Override
    public void close() {
        rpc.close();
        server.close();
    }
}
