package io.binnacle.sim;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.sim.core.Search;
import io.binnacle.sim.fault.FaultKind;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The command behind {@code bin/sim}. */
public final class Sim {

    private static final String USAGE = """
        usage: bin/sim [SEED] [--count N] [--from SEED] [--soak MINUTES] [--seconds N] [--members N] [--threads N]
                       [--keep-going] [--lean | --full] [--autopilot self|full] [--faults KIND,…] [--quiet] [--trace]
                       [--traces] [--logs] [--end-to-end]
          SEED: runs one seed verbosely; otherwise runs --count seeds starting at --from (both default to 1)
          --soak runs consecutive seeds until a violation, for at most MINUTES
          --threads: how many seeds run at a time (default: 1); --keep-going: a violation does not end the run
          --lean: only seeds with few clients, which find the most in a given time; --full: only the others
          --autopilot: only seeds whose autopilot is at least in this mode
          --faults: only seeds that draw one of these kinds of fault, such as restore,force or scaling
          --end-to-end: checks only responses, watches, leases and hashes, not internal state or liveness
          --trace prints the events, --traces only their hash, --logs the members' logs
          --seconds: virtual seconds per seed (25 to 80); --members: 1 to 5, or 0 for a StatefulSet;
            by default the seed picks both
        or: bin/sim --core --depth N, which tries every schedule of up to N actions on the Raft core alone
        """;

    /** The run stops after this many stalled clusters, since their clients observe nothing. */
    private static final int STANDSTILLS_MAX = 4;
    /** A quiet run reports its progress after this many seeds. */
    private static final int PROGRESS_SEEDS = 250;

    private static final int SKIPPED_MAX = 100_000;

    private final Tally tally = new Tally();
    private int seconds;
    private int members = -1;
    private int threads = 1;
    private boolean keepGoing;
    private boolean lean = true;
    private boolean full = true;
    private Mode leastMode = Mode.OFF;
    private final Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    private boolean quiet;
    private boolean trace;
    private boolean logs;
    private boolean traces;
    private boolean endToEnd;
    private long from = 1;
    private long count = 1;
    private long deadlineNanos = Long.MAX_VALUE;
    private final List<Long> violated = new ArrayList<>();
    private long begun;
    private int standstills;

    private Sim() {}

    /** Exits with 0 if there was no violation, 1 on a violation or a missed situation, and 2 on a usage error. */
    public static void main(String[] args) throws InterruptedException, ExecutionException {
        if (args.length > 0 && args[0].equals("--core")) {
            System.exit(Search.run(List.of(args).subList(1, args.length), System.out));
        }
        Sim sim = new Sim();
        if (!sim.read(new ArrayDeque<>(Arrays.asList(args)))) {
            System.err.print(USAGE);
            System.exit(2);
        }
        if (!sim.logs) quietLogs();
        System.exit(sim.run() ? 0 : 1);
    }

    /** Disables member logging, which would cost more than everything else combined. */
    static void quietLogs() {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.OFF);
    }

    private boolean read(Deque<String> words) {
        try {
            while (!words.isEmpty()) {
                String word = words.pop();
                switch (word) {
                    case "--count" -> count = Long.parseLong(words.pop());
                    case "--from" -> from = Long.parseLong(words.pop());
                    case "--seconds" -> seconds = Integer.parseInt(words.pop());
                    case "--members" -> members = Integer.parseInt(words.pop());
                    case "--soak" -> {
                        count = Long.MAX_VALUE;
                        deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.parseLong(words.pop()));
                    }
                    case "--threads" -> threads = Integer.parseInt(words.pop());
                    case "--keep-going" -> keepGoing = true;
                    case "--lean" -> full = false;
                    case "--full" -> lean = false;
                    case "--autopilot" -> leastMode = Mode.valueOf(words.pop().toUpperCase(Locale.ROOT));
                    case "--faults" ->
                        Stream.of(words.pop().split(",")).map(FaultKind::of).forEach(kinds::add);
                    case "--quiet" -> quiet = true;
                    case "--trace" -> trace = true;
                    case "--traces" -> traces = true;
                    case "--end-to-end" -> endToEnd = true;
                    case "--logs" -> logs = true;
                    default -> {
                        from = Long.parseLong(word);
                        trace = true;
                    }
                }
            }
            boolean readable = threads == 1 || !(trace || logs);
            return count > 0 && threads > 0 && readable && (lean || full) && (seconds == 0 || seconds >= 20);
        } catch (IllegalArgumentException | java.util.NoSuchElementException wrong) {
            return false;
        }
    }

    private boolean run() throws InterruptedException, ExecutionException {
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            List<Future<?>> workers = new ArrayList<>();
            for (int worker = 0; worker < threads; worker++) workers.add(pool.submit(this::work));
            for (Future<?> worker : workers) worker.get();
        }
        return summarize();
    }

    /** Runs seeds until none is left. Simulations share nothing, so a seed's trace is the same on any thread. */
    private void work() {
        for (Long seed = nextSeed(); seed != null; seed = nextSeed()) {
            int length = seconds > 0 ? seconds : Seeds.seconds(seed);
            finished(new Simulation(seed, length, size(seed), endToEnd, trace ? System.out : null).run());
        }
    }

    private synchronized @Nullable Long nextSeed() {
        boolean stopped = (!keepGoing && !violated.isEmpty()) || standstills >= STANDSTILLS_MAX;
        if (stopped || begun == count || System.nanoTime() >= deadlineNanos) return null;
        begun++;
        for (int skipped = 0; skipped < SKIPPED_MAX; skipped++, from++) {
            if (isWanted(from)) return from++;
        }
        throw new IllegalArgumentException("no seed fits these options");
    }

    private boolean isWanted(long seed) {
        return (Seeds.isLean(seed) ? lean : full)
                && Seeds.mode(seed).compareTo(leastMode) >= 0
                && (kinds.isEmpty() || Faults.drawsAny(kinds, seed, size(seed), Seeds.isLean(seed)));
    }

    private int size(long seed) {
        return members >= 0 ? members : Seeds.members(seed);
    }

    private synchronized void finished(Report report) {
        Violation violation = report.violation();
        if (violation != null && endToEnd && violation.checker().equals("liveness")) {
            standstills++;
            violation = null;
        }
        tally.add(report);
        if (traces) {
            System.out.printf("seed %d trace %016x%n", report.seed(), report.traceHash());
        } else if (!quiet || violation != null) {
            System.out.println(report.line());
        }
        if (violation != null) {
            violated.add(report.seed());
            System.out.println("seed " + report.seed() + ": FAILED: " + violation.getMessage());
            if (violation.getCause() != null) violation.getCause().printStackTrace(System.out);
            System.out.println("reproduce: bin/sim " + report.seed() + (seconds == 0 ? "" : " --seconds " + seconds)
                    + (members < 0 ? "" : " --members " + members) + (endToEnd ? " --end-to-end" : ""));
        }
        if (quiet && tally.seeds() % PROGRESS_SEEDS == 0) {
            System.out.println("so far " + tally.seeds() + " seeds, " + violated.size() + " violations");
        }
    }

    private boolean summarize() {
        boolean good = violated.isEmpty();
        if (traces) return good;
        System.out.println(tally.text());
        if (!good) System.out.println("violations in seeds " + violated);
        boolean narrowed = seconds > 0 || members >= 0 || leastMode != Mode.OFF || !kinds.isEmpty() || !lean;
        if (narrowed || tally.missed().isEmpty()) return good;
        System.out.println("the run proves too little, since these never occurred: " + tally.missed());
        return false;
    }
}
