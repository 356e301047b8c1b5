package io.binnacle.sim;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.binnacle.sim.fault.FaultKind;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.Violation;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** The command behind {@code bin/sim}. */
public final class Sim {

    private static final String USAGE = """
        usage: bin/sim [SEED] [--count N] [--from SEED] [--soak MINUTES] [--seconds N] [--members N] [--quiet] [--trace] [--traces] [--logs] [--end-to-end]
          SEED: one seed, with all that is worth a line; without one: --count seeds from --from on (default: 1 from 1)
          --soak runs one seed after the other until a violation, for so many minutes at most
          --end-to-end: only what answers, watchers, leases and hashes tell is judged, not what members do inside, nor whether they go on
          --trace shows what happens, --traces only the hash over it, --logs what members log
          --seconds: virtual seconds a seed (25 to 110, by the seed); --members: 1, 3 or 5 (by the seed)
        """;

    /** The run stops after this many stalled clusters, since their clients observe nothing. */
    private static final int STANDSTILLS_MAX = 4;
    /** Shorter seeds have too little activity to be meaningful, so they are not held against a run. */
    private static final int SECONDS_THAT_COUNT = 60;

    private final Map<FaultKind, Integer> faults = new EnumMap<>(FaultKind.class);
    private int seconds;
    private int members;
    private boolean quiet;
    private boolean trace;
    private boolean logs;
    private boolean traces;
    private boolean endToEnd;
    private long from = 1;
    private long count = 1;
    private long deadlineNanos = Long.MAX_VALUE;
    private int standstills;
    private int ran;
    private int counted;
    private int longOnes;
    private int longOnesCounted;
    private long completed;
    private long leaderChanges;
    private long simulatedNanos;
    private long cpuNanos;

    private Sim() {}

    /** Exits with 0 if there was no violation, 1 on a violation or too little activity, and 2 on a usage error. */
    public static void main(String[] args) throws IOException {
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
            return count > 0 && (seconds == 0 || seconds >= 20);
        } catch (NumberFormatException | java.util.NoSuchElementException wrong) {
            return false;
        }
    }

    private boolean run() throws IOException {
        boolean good = true;
        for (long seed = from;
                good && standstills < STANDSTILLS_MAX && seed - from < count && System.nanoTime() < deadlineNanos;
                seed++) {
            int length = seconds > 0 ? seconds : Seeds.seconds(seed);
            Report report = new Simulation(
                            seed,
                            length,
                            members > 0 ? members : Seeds.members(seed),
                            endToEnd,
                            trace ? System.out : null)
                    .run();
            Violation violation = report.violation();
            boolean standstill =
                    violation != null && endToEnd && violation.checker().equals("liveness");
            good = violation == null || standstill;
            if (standstill) standstills++;
            add(report, length);
            if (traces) {
                System.out.printf("seed %d trace %016x%n", seed, report.traceHash());
            } else if (!quiet || !good) {
                System.out.println(report.line());
            }
            if (violation != null && !good) {
                System.out.println(violation.getMessage());
                if (violation.getCause() != null) violation.getCause().printStackTrace(System.out);
                System.out.println("reproduce: bin/sim " + seed + (seconds == 0 ? "" : " --seconds " + seconds)
                        + (members == 0 ? "" : " --members " + members));
            }
        }
        if (traces) return good;
        System.out.printf(
                "%d seeds, %d of them count, %d operations, %d leader changes, %.0f simulated seconds per CPU second%n",
                ran, counted, completed, leaderChanges, (double) simulatedNanos / Math.max(1, cpuNanos));
        System.out.println("faults: " + Faults.text(faults));
        boolean suffices = Report.suffices(longOnes, longOnesCounted);
        if (!suffices) System.out.println("in too many seeds too little happened: the run proves nothing");
        return good && suffices;
    }

    private void add(Report report, int length) {
        ran++;
        if (report.counts()) counted++;
        if (length >= SECONDS_THAT_COUNT) {
            longOnes++;
            if (report.counts()) longOnesCounted++;
        }
        completed += report.completed();
        leaderChanges += report.leaderChanges();
        simulatedNanos += report.simulatedNanos();
        cpuNanos += report.cpuNanos();
        report.faults().forEach((kind, times) -> faults.merge(kind, times, Integer::sum));
    }
}
