package io.binnacle.bench;

import io.binnacle.bench.scenario.Scale;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options.
 *
 * @param names the scenarios; empty for all
 * @param runs how many times each server runs each scenario
 * @param part 1 for the full counts, N for one Nth of them
 * @param list whether to only list the scenarios
 * @param a the first server's command
 * @param b the second server's command
 * @param etcdBenchmark etcd's load generator; null if it was not found
 * @param out where results are written
 */
record Options(
        List<String> names,
        int runs,
        int part,
        boolean list,
        List<String> a,
        List<String> b,
        @Nullable Path etcdBenchmark,
        Path out) {

    /** The page in the repository, which takes only runs that can be repeated from a commit. */
    static final String RECORDED = "proof/bench/RESULTS.md";

    private static final int RUNS = 5;
    /** The upper limit for both runs and parts. */
    private static final int NUMBER_MAX = Scale.QUICK_PART;

    /** The command line is invalid; the message explains why. */
    static final class UsageError extends Exception {
        private static final long serialVersionUID = 1;

        UsageError(String message) {
            super(message);
        }
    }

    static final String USAGE = """
        bin/bench [NAME...] [--runs N] [--quick] [--a COMMAND] [--b COMMAND] [--out FILE]
        bin/bench --list
        bin/bench micro [JMH ARGUMENTS]

        Runs the named scenarios, or all, alternately on servers A and B and prints A / B.
          --runs N      runs of each server (5)
          --part N      one Nth of the requests, keys and pauses (1)
          --quick       --part 100, one run, lower rates: a smoke test
          --a COMMAND   server A (bin/etcd)
          --b COMMAND   server B ($BINNACLE_ETCD37/server, or what proof/interop/build made)
          --out FILE    results (proof/bench/RESULTS.md; with --quick proof/bench/target/RESULTS-quick.md)

        RESULTS.md takes a run only if A is a build of the current commit and no file but Markdown differs
        from it. Other runs go to proof/bench/target/RESULTS-unrecorded.md.
        """;

    /**
     * Parses the command line.
     *
     * @param root the repository
     * @param etcdDirectory the directory of real etcd's binaries; null if not specified
     */
    static Options parse(List<String> arguments, Path root, @Nullable String etcdDirectory) throws UsageError {
        Path etcd = etcdDirectory == null ? root.resolve("proof/interop/target/etcd37") : Path.of(etcdDirectory);
        List<String> names = new ArrayList<>();
        int runs = 0;
        int part = 1;
        boolean list = false;
        List<String> a = List.of(root.resolve("bin/etcd").toString());
        List<String> b = List.of(etcd.resolve("server").toString());
        Path out = null;
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            switch (argument) {
                case "--runs" -> runs = number(argument, value(argument, rest));
                case "--quick" -> part = Scale.QUICK_PART;
                case "--part" -> part = number(argument, value(argument, rest));
                case "--list" -> list = true;
                case "--a" -> a = List.of(value(argument, rest).split(" ", -1));
                case "--b" -> b = List.of(value(argument, rest).split(" ", -1));
                case "--out" -> out = Path.of(value(argument, rest));
                default -> {
                    if (argument.startsWith("-")) throw new UsageError("unknown option " + argument);
                    names.add(argument);
                }
            }
        }
        Path benchmark = etcd.resolveSibling("benchmark").resolve("benchmark");
        return new Options(
                List.copyOf(names),
                runs > 0 ? runs : part == Scale.QUICK_PART ? 1 : RUNS,
                part,
                list,
                a,
                b,
                Files.isExecutable(benchmark) ? benchmark : null,
                out != null
                        ? out
                        : root.resolve(part == Scale.QUICK_PART ? "proof/bench/target/RESULTS-quick.md" : RECORDED));
    }

    private static String value(String option, Iterator<String> rest) throws UsageError {
        if (!rest.hasNext()) throw new UsageError(option + " needs a value");
        return rest.next();
    }

    private static int number(String option, String text) throws UsageError {
        try {
            int number = Integer.parseInt(text);
            if (number >= 1 && number <= NUMBER_MAX) return number;
        } catch (NumberFormatException e) {
            throw new UsageError(option + " " + text + " is not a number");
        }
        throw new UsageError(option + " takes 1 to " + NUMBER_MAX);
    }
}
