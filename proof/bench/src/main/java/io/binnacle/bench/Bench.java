package io.binnacle.bench;

import io.binnacle.bench.operations.Programs;
import io.binnacle.bench.process.Tool;
import io.binnacle.bench.scenario.Bed;
import io.binnacle.bench.scenario.Figures;
import io.binnacle.bench.scenario.MissingTool;
import io.binnacle.bench.scenario.Scale;
import io.binnacle.bench.scenario.Scenario;
import io.binnacle.bench.scenario.Scenarios;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs scenarios alternately on two servers (A B B A ...) and records how they compare. The system property
 * {@code bench.root} points to the repository. Exits with 1 if a run failed a check or could not be performed, and with
 * 2 on a usage error.
 */
public final class Bench {

    /** Long enough to build the server on its first use. */
    private static final long VERSION_SECONDS_MAX = 900;

    /** A server under its name in the tables. */
    private record Side(String name, Bed bed) {}

    private final Options options;
    private final String arguments;
    private final Path root;
    private final PrintStream out;

    Bench(Options options, String arguments, Path root, PrintStream out) {
        this.options = options;
        this.arguments = arguments;
        this.root = root;
        this.out = out;
    }

    /** Runs the benchmarks selected by the arguments. */
    public static void main(String[] arguments) throws InterruptedException {
        Path root =
                Path.of(System.getProperty("bench.root", ".")).toAbsolutePath().normalize();
        try {
            Options options = Options.parse(List.of(arguments), root, System.getenv("BINNACLE_ETCD37"));
            boolean good = new Bench(options, String.join(" ", arguments), root, System.out).run();
            System.exit(good ? 0 : 1);
        } catch (Options.UsageError e) {
            System.err.println("bench: " + e.getMessage() + "\n\n" + Options.USAGE);
            System.exit(2);
        } catch (IOException e) {
            System.err.println("bench: " + e.getMessage());
            System.exit(1);
        }
    }

    private boolean run() throws IOException, InterruptedException, Options.UsageError {
        List<Scenario> chosen = chosen();
        if (options.list()) {
            out.printf("%-18s %s%n", AllOperations.NAME, AllOperations.ABOUT);
            for (Scenario scenario : chosen) out.printf("%-18s %s%n", scenario.name(), scenario.about());
            return true;
        }
        Path work = root.resolve("proof/bench/target/work");
        Scale scale = new Scale(options.part());
        Bed a = new Bed(options.a(), work.resolve("a"), scale);
        Bed b = new Bed(options.b(), work.resolve("b"), scale);
        Contender ofA = contender(options.a());
        Contender ofB = contender(options.b());
        Contender first = ofA.apartFrom(ofB, "A");
        Contender second = ofB.apartFrom(ofA, "B");
        Checkout checkout = Checkout.read(root);
        ResultsFile results = results(checkout, ofA);
        String setting = LocalDate.now(ZoneOffset.UTC) + ", commit " + checkout.commit() + ", " + Machine.describe()
                + "; " + first + "; " + second;
        out.println(setting);
        boolean good =
                !options.names().contains(AllOperations.NAME) || compareAll(first, second, work, setting, results);
        for (Scenario scenario : chosen) {
            a.clear(); // left over from an interrupted run
            b.clear();
            try {
                good &= compare(scenario, new Side(first.name(), a), new Side(second.name(), b), setting, results);
            } catch (MissingTool missing) {
                out.println("## " + scenario.name() + "\nskipped: " + missing.getMessage() + "\n");
            } catch (IOException failed) {
                out.println("## " + scenario.name() + "\nFAILED: " + failed.getMessage() + "\n");
                good = false;
            } finally {
                a.clear();
                b.clear();
            }
        }
        out.println("results: " + results.path());
        return good;
    }

    private List<Scenario> chosen() throws Options.UsageError {
        List<Scenario> all = Scenarios.all();
        if (options.names().isEmpty()) return all;
        List<Scenario> chosen = new ArrayList<>();
        for (String name : options.names()) {
            if (name.equals(AllOperations.NAME)) continue;
            chosen.add(all.stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new Options.UsageError("unknown scenario " + name + "; see bin/bench --list")));
        }
        return chosen;
    }

    private boolean compare(Scenario scenario, Side a, Side b, String setting, ResultsFile results)
            throws IOException, InterruptedException {
        out.println("## " + scenario.name() + "\n" + scenario.about());
        long startNanos = System.nanoTime();
        Comparison comparison = new Comparison(a.name(), b.name());
        if (scenario.compares()) b.bed().rehearse(scenario);
        for (int run = 1; run <= options.runs(); run++) {
            if (run % 2 == 0 && scenario.compares()) { // so that a drift of the machine favours neither
                Figures ofB = runOnce(b, run, scenario);
                comparison.add(runOnce(a, run, scenario), ofB);
            } else {
                Figures ofA = runOnce(a, run, scenario);
                comparison.add(ofA, scenario.compares() ? runOnce(b, run, scenario) : new Figures());
            }
        }
        String body = section(scenario.about(), comparison.table(), comparison.failures())
                + footer(scenario.name(), setting, startNanos);
        out.println(body);
        results.replace(scenario.name(), body);
        return comparison.failures().isEmpty();
    }

    private boolean compareAll(Contender a, Contender b, Path work, String setting, ResultsFile results)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        List<Programs> programs = new ArrayList<>(List.of(
                new Programs(a.name(), Path.of(options.a().getFirst())),
                new Programs(b.name(), Path.of(options.b().getFirst()))));
        for (String commit : options.against()) {
            programs.add(new Programs(commit, Checkout.cloned(root, commit).resolve("bin/etcd")));
        }
        OperationTable table = new AllOperations(options, programs, work, out).run();
        List<String> failures = table.failures();
        String body = section(AllOperations.ABOUT + " (" + options.seed() + ")", table.text(), failures)
                + footer(AllOperations.NAME, setting, startNanos);
        out.println("\n" + body);
        if (options.only().pattern().isEmpty()) results.replace(AllOperations.NAME, body);
        return failures.isEmpty();
    }

    private static String section(String about, String table, List<String> failures) {
        StringBuilder body = new StringBuilder(about).append(".\n\n").append(table);
        for (String failure : failures)
            body.append('\n').append(Comparison.FAILED).append(failure).append('\n');
        return body.toString();
    }

    private String footer(String name, String setting, long startNanos) {
        return String.format(
                Locale.ROOT,
                "%n%s; %s each, %d s; repeat with `bin/bench %s%s`%n",
                setting,
                options.runs() == 1 ? "1 run" : options.runs() + " runs",
                (System.nanoTime() - startNanos) / 1_000_000_000L,
                name,
                optionsGiven());
    }

    /** The arguments, excluding scenario names. */
    private String optionsGiven() {
        String rest = arguments;
        for (String name : options.names()) rest = rest.replaceFirst("(^| )" + name + "( |$)", " ");
        return rest.isBlank() ? "" : " " + rest.strip();
    }

    private Figures runOnce(Side side, int run, Scenario scenario) throws IOException, InterruptedException {
        Figures figures = scenario.run(side.bed());
        StringBuilder line =
                new StringBuilder(side.name()).append(", run ").append(run).append(':');
        for (Figures.Figure figure : figures.all()) {
            line.append("  ").append(figure.name()).append(' ').append(Comparison.number(figure.value()));
        }
        out.println(line);
        for (String failure : figures.failures()) out.println("  CHECK FAILED " + failure);
        return figures;
    }

    /** Asks a server for its version, which builds ours if necessary. */
    private Contender contender(List<String> command) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(command);
        line.add("--version");
        Path program = Path.of(command.getFirst()).toAbsolutePath().normalize();
        Path shown = program.startsWith(root) ? root.relativize(program) : program.getFileName();
        return Contender.of(shown.toString(), Tool.run(line, VERSION_SECONDS_MAX));
    }

    /** The page for this run. Sections of commits that a rebase has removed leave the repository's page. */
    ResultsFile results(Checkout checkout, Contender measured) throws IOException {
        ResultsFile chosen = new ResultsFile(options.out());
        if (!options.out().toAbsolutePath().normalize().equals(root.resolve(Options.RECORDED))) return chosen;
        Optional<String> objection = checkout.objectionTo(measured);
        if (objection.isPresent()) {
            out.println("This run will not be recorded in " + Options.RECORDED + ": " + objection.get());
            return new ResultsFile(root.resolve("proof/bench/target/RESULTS-unrecorded.md"));
        }
        for (String name : chosen.keepCommits(checkout::mayHold)) {
            out.println("dropped " + name + ": its commit is not in the history");
        }
        return chosen;
    }
}
