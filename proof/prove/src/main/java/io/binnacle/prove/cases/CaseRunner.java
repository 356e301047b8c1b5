package io.binnacle.prove.cases;

import io.binnacle.base.Bytes;
import io.binnacle.base.Release;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.RunningServer.Launcher;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Tool;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records or replays runs, each in an empty directory against its own servers. Not thread-safe, but several runners may
 * run in parallel.
 */
public final class CaseRunner {
    /** What our programs print after etcd's text: the tools' build, and the server's own settings in its help. */
    private static final Pattern OWN_ENDING = Pattern.compile(
            "(?<=API version: 3\\.7\n)Binnacle: \\S+ \\(commit \\w+\\)\n\\z|(?<=\n\n)Binnacle:\n(?s:.*)");

    private static final int DRAWS_MAX = 20;
    /**
     * A busy machine may miss a deadline of a few hundred milliseconds, but is unlikely to do so this many times in a
     * row.
     */
    private static final int LATE_MAX = 5;

    private static final Pattern SHORT_DEADLINE = Pattern.compile("--command-timeout=[0-9]+ms");
    /** Generated member ids change every second. */
    private static final Duration DRAW_EVERY = Duration.ofMillis(1_010);

    private final Launcher servers;
    private final Path outputs;
    private final Map<String, Tool> tools;
    private final Map<String, Tool> helpers;

    /**
     * Creates a runner.
     *
     * @param outputs the directory of recorded cases
     * @param tools the tools under test, by program name
     * @param helpers the tools that set up cases
     */
    public CaseRunner(Launcher servers, Path outputs, Map<String, Tool> tools, Map<String, Tool> helpers) {
        this.servers = servers;
        this.outputs = outputs;
        this.tools = Map.copyOf(tools);
        this.helpers = Map.copyOf(helpers);
    }

    /**
     * How a run differed from the recording.
     *
     * @param late whether it missed a short deadline that the recorded run met, which makes it inconclusive
     */
    private record Difference(String text, boolean late) {}

    /** Runs a case. Returns null if it matched the recording, otherwise the difference. */
    public @Nullable String run(ToolCase it) {
        for (int draw = 1; ; draw++) {
            Difference difference = once(it);
            if (difference == null) return null;
            if (draw >= (it.redraw() != null ? DRAWS_MAX : difference.late ? LATE_MAX : 1)) return difference.text;
            Waiting.pause(DRAW_EVERY);
        }
    }

    private static boolean hasShortDeadline(ToolCase it) {
        return it.arguments().stream().anyMatch(a -> SHORT_DEADLINE.matcher(a).matches());
    }

    /** Counts the missed deadlines, but not the log lines about individual attempts. */
    private static long ranOut(Stream<String> lines) {
        return lines.filter(line -> !line.startsWith("{") && line.contains("deadline exceeded"))
                .count();
    }

    /**
     * Runs a case that has no answer yet, and returns the lines of the answer. A busy machine may miss a short
     * deadline, so a case that has one runs several times, and the run with the fewest misses counts.
     */
    String record(ToolCase it) throws IOException, StartFailure {
        int wanted = hasShortDeadline(it) && it.needsServer() ? LATE_MAX : 1;
        List<String> answers = new ArrayList<>();
        for (int draw = 0; draw < DRAWS_MAX * wanted && answers.size() < wanted; draw++) {
            if (draw > 0) Waiting.pause(DRAW_EVERY);
            String answer = played(it).answer(it);
            if (it.redraw() == null || it.redraw().matcher(answer).find()) answers.add(answer);
        }
        return answers.stream()
                .min(Comparator.comparingLong(
                        answer -> ranOut(answer.replace("\n|", "\n").lines())))
                .orElseThrow(() -> new IllegalStateException("no run matches " + it.redraw()));
    }

    /**
     * What a run did.
     *
     * @param failure the step that failed, or empty
     * @param exit null if the tool had to be killed
     * @param bed the stopped servers, which still know the values of the variables
     */
    private record Played(String failure, @Nullable Integer exit, Bytes stdout, Bytes stderr, CaseBed bed) {
        String answer(ToolCase it) {
            if (exit == null || !failure.isEmpty()) throw new IllegalStateException(failure + "exit " + exit);
            return "exit " + exit + "\n" + it.stdout().section("stdout", stdout, bed::named)
                    + it.stderr().section("stderr", stderr, bed::named);
        }
    }

    private @Nullable Difference once(ToolCase it) {
        try {
            Played run = played(it);
            StringBuilder text = new StringBuilder(run.failure);
            if (run.exit == null || run.exit != it.exit()) {
                text.append("exit " + run.exit + " instead of " + it.exit() + "\n");
            }
            append(text, "stdout", it.stdout(), run.stdout, run.bed);
            append(text, "stderr", it.stderr(), run.stderr, run.bed);
            boolean late =
                    hasShortDeadline(it) && ranOut(run.stderr.toUtf8().lines()) > ranOut(it.stderr().lines().stream());
            return text.isEmpty() ? null : new Difference(text.toString(), late);
        } catch (IOException | StartFailure | IllegalStateException e) {
            return new Difference("could not be run: " + e, false);
        }
    }

    private Played played(ToolCase it) throws IOException, StartFailure {
        Path directory = Files.createTempDirectory("case").toRealPath();
        try (CaseBed bed = new CaseBed(servers, directory)) {
            bed.start(it.server());
            CaseActions actions = new CaseActions(bed, directory, outputs.resolve("_files"), helpers);
            for (String action : it.before()) actions.before(action);
            return played(it, bed, actions, directory);
        } finally {
            Directories.delete(directory);
        }
    }

    private Played played(ToolCase it, CaseBed bed, CaseActions actions, Path directory)
            throws IOException, StartFailure {
        Map<String, String> environment = new HashMap<>(Map.of("PATH", System.getenv("PATH")));
        for (String line : it.environment()) {
            String text = bed.filled(line);
            environment.put(text.substring(0, text.indexOf('=')), text.substring(text.indexOf('=') + 1));
        }
        List<String> arguments = it.arguments().stream().map(bed::filled).toList();
        Bytes given = it.stdin() == null ? Bytes.EMPTY : it.stdin();
        byte[] stdin = bed.filled(new String(given.toByteArray(), StandardCharsets.ISO_8859_1))
                .getBytes(StandardCharsets.ISO_8859_1);
        boolean open = it.steps().stream().anyMatch(s -> s.startsWith("stdin") || s.equals("eof"));
        RunningTool run = java.util.Objects.requireNonNull(tools.get(it.program()))
                .start(arguments, environment, directory, stdin, open);
        String failure = "";
        try {
            for (String step : it.steps()) actions.step(step, run);
        } catch (IllegalStateException e) {
            failure = "step: " + e + "\n";
        }
        Integer exit = run.await(Duration.ofSeconds(failure.isEmpty() ? it.timeoutSeconds() * 2L : 1));
        byte[] stdout = OWN_ENDING
                .matcher(new String(run.stdout(), StandardCharsets.ISO_8859_1))
                .replaceFirst("")
                .getBytes(StandardCharsets.ISO_8859_1);
        if (it.folder().equals("etcdctl/check")) {
            LoadVerdict verdict = LoadVerdict.of(Bytes.of(stdout), exit);
            stdout = verdict.stdout().toByteArray();
            exit = verdict.exit();
        }
        return new Played(failure, exit, Bytes.of(stdout), Bytes.of(run.stderr()), bed);
    }

    private static void append(StringBuilder text, String name, ExpectedText expected, Bytes actual, CaseBed bed) {
        // The runs in the shared folder were recorded with 3.7.1.
        if (!expected.matches(actual.toByteArray(), line -> bed.filled(line).replace("3.7.1", Release.ETCD))) {
            text.append("--- " + name + " expected\n" + expected + "\n");
            text.append("--- " + name + " actual\n" + actual.toUtf8() + "\n");
        }
    }
}
