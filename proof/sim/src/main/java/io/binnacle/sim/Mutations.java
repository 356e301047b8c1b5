package io.binnacle.sim;

import io.binnacle.base.Check;
import io.binnacle.sim.core.Search;
import io.binnacle.sim.world.Violation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The command behind {@code proof/sim/mutations/run}: has each mutation found by the check that it names, or first by
 * any check of a search that knows nothing of it.
 */
public final class Mutations {

    /** The first seed of the search that ignores the headers; null to do without it. */
    private static final @Nullable Long FRESH = Long.getLong("mutations.fresh");
    /** The CPU time of that search for one mutation. The core gets a third of it, if it runs the changed code. */
    private static final long FRESH_SECONDS_MAX = Long.getLong("mutations.seconds", 30);
    /** The CPU time after which the search for the checker of a header begins no further seed. */
    private static final long HEADER_SECONDS_MAX = 1_200;

    /** Without these, the first mutations would be charged for most of the compilers' work. */
    private static final int WARM_UP_SEEDS = 60;

    private static final long COMMAND_MINUTES_MAX = 20;
    /** Real clusters do not repeat themselves, so one run may miss a fault. */
    private static final int COMMAND_RUNS_MAX = 3;

    private static final int SHOWN_MAX = 240;
    /** How a command says that it lacks the recorded data. */
    private static final int EXIT_SKIPPED = 77;

    private final Path scratch;
    /** Whether a seed holds without any mutation. If not, its violation would be credited to every one. */
    private final Map<Long, Boolean> holds = new HashMap<>();

    private @Nullable Boolean coreHolds;
    private int skipped;
    /** The CPU time of this process when the present search began. */
    private double beganSeconds;

    private Mutations(Path scratch) {
        this.scratch = scratch;
    }

    /** Takes a scratch directory that holds {@code agent.jar}, then the patches. Exits with 0 if all are found. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Sim.quietLogs();
        Mutations run = new Mutations(Path.of(args[0]));
        List<String> patches = List.of(args).subList(1, args.length);
        List<String> missed = new ArrayList<>();
        List<String> hidden = new ArrayList<>();
        for (long seed = 1; FRESH != null && seed <= WARM_UP_SEEDS; seed++) {
            Violation found = simulation(seed, false).run().violation();
            if (found != null) throw found;
        }
        if (FRESH != null) System.out.println("the seeds up to " + WARM_UP_SEEDS + " hold without a mutation");
        for (String patch : patches) {
            Mutation mutation = Mutation.read(Path.of(patch));
            Path classes = mutation.compile(run.scratch);
            if (FRESH != null && run.searchFinds(mutation, classes, FRESH)) continue;
            hidden.add(mutation.name());
            if (!run.headerFinds(mutation, classes)) missed.add(mutation.name());
        }
        if (FRESH != null) {
            int found = patches.size() - hidden.size();
            System.out.println("the search alone has found " + found + ", and not: " + String.join(" ", hidden));
        }
        System.out.printf("%d of %d mutations found%n", patches.size() - missed.size() - run.skipped, patches.size());
        if (!missed.isEmpty()) System.out.println("missed: " + String.join(" ", missed));
        System.exit(missed.isEmpty() ? 0 : 1);
    }

    private boolean searchFinds(Mutation mutation, Path classes, long first) throws IOException {
        if (mutation.isRace() || !mutation.isSimulated()) return false;
        if (!mutation.sources().stream().anyMatch(Search::drives))
            return seedsFind(mutation, classes, first, true, FRESH_SECONDS_MAX);
        MutationAgent.swap(classes, true);
        beganSeconds = cpuSeconds();
        Violation found = Search.first(FRESH_SECONDS_MAX / 3, first);
        long leftSeconds = FRESH_SECONDS_MAX - Math.round(cpuSeconds() - beganSeconds);
        String outcome = found == null ? "not found by the core search" : "found by the core search";
        say(mutation, outcome + took() + (found == null ? "" : ": " + found.getMessage()));
        MutationAgent.swap(classes, false);
        if (found == null) return seedsFind(mutation, classes, first, true, leftSeconds);
        if (coreHolds == null) coreHolds = Search.first(FRESH_SECONDS_MAX / 3, first) == null;
        if (!coreHolds) say(mutation, "THE CORE SEARCH FAILS WITHOUT IT TOO");
        return coreHolds;
    }

    private boolean headerFinds(Mutation mutation, Path classes) throws IOException, InterruptedException {
        String command = mutation.command();
        if (command != null) return commandFinds(mutation, command, classes);
        TestMethod test = mutation.test();
        return test != null
                ? testFinds(mutation, test, classes)
                : seedsFind(mutation, classes, 1, false, HEADER_SECONDS_MAX);
    }

    private boolean seedsFind(Mutation mutation, Path classes, long first, boolean fresh, long secondsMax)
            throws IOException {
        MutationAgent.swap(classes, true);
        beganSeconds = cpuSeconds();
        Report found = search(mutation, first, fresh, secondsMax);
        String took = took();
        MutationAgent.swap(classes, false);
        if (found == null) return false;
        if (!holds.computeIfAbsent(
                found.seed(), seed -> simulation(seed, false).run().violation() == null)) {
            say(mutation, "SEED " + found.seed() + " FAILS WITHOUT IT TOO");
            return false;
        }
        say(
                mutation,
                "found by " + (fresh ? "fresh " : "") + (Seeds.isLean(found.seed()) ? "lean" : "full") + " seed "
                        + found.seed() + took + ": "
                        + Check.present(found.violation()).getMessage());
        return true;
    }

    /**
     * Tries the seeds from the first on. Unless they are fresh, only the checker that the header names counts.
     * Full seeds are skipped while they have had more than a third of the time.
     */
    private @Nullable Report search(Mutation mutation, long first, boolean fresh, long secondsMax) {
        Map<String, Long> others = new TreeMap<>();
        int tried = 0;
        long fullCreditNanos = -TimeUnit.SECONDS.toNanos(2); // what the first will cost
        long seed = first;
        do {
            Simulation simulation = simulation(seed, !fresh && mutation.endToEnd());
            simulation.judgesFiles &= fresh || mutation.foundBy().equals("file");
            Report report = simulation.run();
            fullCreditNanos += Seeds.isLean(seed) ? report.cpuNanos() / 2 : -report.cpuNanos();
            seed++;
            if (!Seeds.isLean(seed) && fullCreditNanos < 0) seed++;
            tried++;
            Violation violation = report.violation();
            if (violation == null) continue;
            if (fresh || violation.checker().equals(mutation.foundBy())) return report;
            others.putIfAbsent(violation.checker(), report.seed());
        } while (cpuSeconds() - beganSeconds < secondsMax);
        say(
                mutation,
                (fresh ? "not found by " + tried + " fresh" : "NOT FOUND by " + tried) + " seeds" + took()
                        + (others.isEmpty() ? "" : "; other checkers and their first seeds: " + others));
        return null;
    }

    /** Includes the time of the compilers and the collector. */
    private static double cpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }

    private String took() {
        return " in %.1f CPU s".formatted(cpuSeconds() - beganSeconds);
    }

    private static Simulation simulation(long seed, boolean endToEnd) {
        return new Simulation(seed, Seeds.seconds(seed), Seeds.members(seed), endToEnd, null);
    }

    private boolean testFinds(Mutation mutation, TestMethod test, Path classes) throws IOException {
        Throwable unmutated = test.failure();
        if (unmutated != null) {
            say(mutation, "ITS TEST FAILS WITHOUT IT TOO: " + unmutated);
            return false;
        }
        MutationAgent.swap(classes, true);
        beganSeconds = cpuSeconds();
        Throwable failure = test.failure();
        String took = took();
        MutationAgent.swap(classes, false);
        boolean found = failure != null && failure.toString().contains(mutation.foundBy());
        say(mutation, (found ? "found" : "NOT FOUND") + " by a test" + took + ": " + test.method() + ": " + failure);
        return found;
    }

    /** Runs a command whose servers load the mutated classes. It must fail and print the expected text. */
    private boolean commandFinds(Mutation mutation, String command, Path classes)
            throws IOException, InterruptedException {
        Path output = scratch.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        String agent = "-javaagent:" + scratch.resolve("agent.jar") + "=" + classes;
        builder.environment().put("BINNACLE_JAVA_OPTS", agent + " -XX:TieredStopAtLevel=1");
        builder.environment().put("BINNACLE_AOT", "off");
        long beganNanos = System.nanoTime();
        for (int run = 0; run < COMMAND_RUNS_MAX; run++) {
            Process process = builder.start();
            if (!process.waitFor(COMMAND_MINUTES_MAX, TimeUnit.MINUTES)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new IOException(command + " did not end within " + COMMAND_MINUTES_MAX + " minutes");
            }
            String said = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            if (process.exitValue() == EXIT_SKIPPED && !"true".equals(System.getenv("CI"))) {
                say(mutation, "not tried: " + said);
                skipped++;
                return true;
            }
            int at = said.indexOf(mutation.foundBy());
            if (process.exitValue() != 0 && at >= 0) {
                long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
                say(mutation, "found by a command in " + seconds + " s: " + command + ": " + said.substring(at));
                return true;
            }
            System.out.print(said);
        }
        say(mutation, "NOT FOUND by " + command);
        return false;
    }

    private static void say(Mutation mutation, String text) {
        String line = text.replaceAll("\\s+", " ");
        System.out.println(mutation.name() + ": " + line.substring(0, Math.min(SHOWN_MAX, line.length())));
    }
}
