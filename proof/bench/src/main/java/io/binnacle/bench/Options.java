package io.binnacle.bench;

import io.binnacle.bench.scenario.Scale;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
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
 * @param out where results are written
 * @param seed gives the sizes of {@code all}
 * @param only is found in the names of the operations that {@code all} runs
 * @param against the earlier commits beside which {@code all} runs
 */
record Options(
        List<String> names,
        int runs,
        int part,
        boolean list,
        List<String> a,
        List<String> b,
        Path out,
        long seed,
        Pattern only,
        List<String> against) {

    /** The page in the repository, which takes only runs that can be repeated from a commit. */
    static final String RECORDED = "proof/bench/RESULTS.md";

    private static final int RUNS = 5;
    private static final int RUNS_OF_ALL = 3;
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
        bin/bench all [--against COMMIT]... [--seed N] [--only REGEX] [--runs N] [--quick] [--out FILE]
        bin/bench --list
        bin/bench micro [JMH ARGUMENTS]

        Runs the named scenarios, or every one, alternately on servers A and B and prints A / B.
          --runs N      runs of each server (5)
          --part N      one Nth of the requests, keys and pauses (1)
          --quick       --part 100, one run, lower rates: a smoke test
          --a COMMAND   server A (bin/etcd)
          --b COMMAND   server B ($BINNACLE_ETCD37/server, or what bin/prove etcd made)
          --out FILE    results (proof/bench/RESULTS.md; with --quick proof/bench/target/RESULTS-quick.md)

        "all" times every feature through every interface in 3 runs, with the tools that lie beside A and B.
          --against COMMIT  also builds and runs this commit, and fails if A is a quarter slower in each run
          --seed N          draws the sizes (a new one)
          --only REGEX      the operations whose names have a match; such a run is not recorded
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
        long seed = new SecureRandom().nextInt(Integer.MAX_VALUE);
        Pattern only = Pattern.compile("");
        List<String> against = new ArrayList<>();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            switch (argument) {
                case "--runs" -> runs = number(argument, rest);
                case "--quick" -> part = Scale.QUICK_PART;
                case "--part" -> part = number(argument, rest);
                case "--list" -> list = true;
                case "--a" -> a = List.of(value(argument, rest).split(" ", -1));
                case "--b" -> b = List.of(value(argument, rest).split(" ", -1));
                case "--out" -> out = Path.of(value(argument, rest));
                case "--seed" -> seed = parsed(argument, rest, Long::parseLong);
                case "--only" -> only = parsed(argument, rest, Pattern::compile);
                case "--against" -> against.add(value(argument, rest));
                default -> {
                    if (argument.startsWith("-")) throw new UsageError("unknown option " + argument);
                    names.add(argument);
                }
            }
        }
        return new Options(
                List.copyOf(names),
                runs > 0
                        ? runs
                        : part == Scale.QUICK_PART ? 1 : names.contains(AllOperations.NAME) ? RUNS_OF_ALL : RUNS,
                part,
                list,
                a,
                b,
                out != null
                        ? out
                        : root.resolve(part == Scale.QUICK_PART ? "proof/bench/target/RESULTS-quick.md" : RECORDED),
                seed,
                only,
                List.copyOf(against));
    }

    private static String value(String option, Iterator<String> rest) throws UsageError {
        if (!rest.hasNext()) throw new UsageError(option + " needs a value");
        return rest.next();
    }

    private static <T> T parsed(String option, Iterator<String> rest, Function<String, T> parser) throws UsageError {
        try {
            return parser.apply(value(option, rest));
        } catch (IllegalArgumentException malformed) {
            throw new UsageError(option + " cannot be read: " + malformed.getMessage());
        }
    }

    private static int number(String option, Iterator<String> rest) throws UsageError {
        int number = parsed(option, rest, Integer::parseInt);
        if (number < 1 || number > NUMBER_MAX) throw new UsageError(option + " takes 1 to " + NUMBER_MAX);
        return number;
    }
}
