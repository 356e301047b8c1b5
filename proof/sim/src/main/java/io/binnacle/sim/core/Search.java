package io.binnacle.sim.core;

import io.binnacle.sim.core.Healing.Ending;
import io.binnacle.sim.world.Violation;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tries every schedule up to a length, the shortest first. In each new state every member reads, and the group is
 * healed in every way. The command behind {@code bin/sim --core}.
 */
public final class Search {

    static final List<Shape> SHAPES = List.of(
            Shape.production(1, 2, true),
            Shape.production(2, 1, true),
            Shape.production(3, 0, false),
            Shape.production(3, 1, true),
            Shape.tiny(3));

    /** Leaves member 1 with entries that the next leader has replaced. No search is deep enough to get there. */
    private static final String DIVERGED =
            "3+0-tiny deafen:2 deafen:3 put:1 put:1 put:1 cut-power:1 recover:2 recover:3 deafen:1 time-out:2 put:2";

    private static final String USAGE = """
        usage: bin/sim --core [--depth N] [GROUP [ACTION…]]
          tries every schedule of up to N actions (default: 0), in all groups or after the given beginning
          GROUP: founders and spare machines: 1+2, 2+1, 3+0-no-pre-vote, 3+1 or 3+0-tiny
          ACTION: KIND:MEMBER, as a failure prints it
        """;

    private static final int DEPTH_MAX = 8;

    private final PrintStream out;
    private final Set<Long> seen = new HashSet<>();
    private final Map<Stall, Integer> stalls = new EnumMap<>(Stall.class);
    private final long beganCpuNanos = cpuNanos();

    Search(PrintStream out) {
        this.out = out;
    }

    /** Returns the exit status: 0 if all laws hold, 1 if one is broken, and 2 on a usage error. */
    public static int run(List<String> words, PrintStream out) {
        boolean deep = words.size() > 1 && words.getFirst().equals("--depth");
        Search search = new Search(out);
        try {
            int depth = deep ? Integer.parseUnsignedInt(words.get(1)) : 0;
            search.explore(beginnings(words.subList(deep ? 2 : 0, words.size())), depth);
            return 0;
        } catch (IllegalArgumentException wrong) {
            out.print(wrong.getMessage() + "\n" + USAGE);
            return 2;
        } catch (Violation broken) {
            out.println(broken.getMessage());
            if (broken.getCause() instanceof RuntimeException cause && !(cause instanceof Violation)) {
                cause.printStackTrace(out);
            }
            return 1;
        }
    }

    /** Whether the search runs the code in this source file of the product. */
    public static boolean drives(String source) {
        return source.startsWith("engine/raft/") || source.matches(".*/(ChangeCommits|KeptLog|Outbound)[.]java");
    }

    /**
     * Spends so many CPU seconds: half on random walks from a seed on, and half on ever deeper searches of all groups.
     * Returns the first violation; null if there is none.
     */
    public static @Nullable Violation first(long seconds, long seed) {
        try {
            long endNanos = cpuNanos() + TimeUnit.SECONDS.toNanos(seconds) / 2;
            for (long next = seed; cpuNanos() < endNanos; next++) new Walk(next).run();
            new Search(new PrintStream(OutputStream.nullOutputStream()))
                    .explore(beginnings(List.of()), DEPTH_MAX, seconds / 2);
            return null;
        } catch (Violation broken) {
            return broken;
        }
    }

    static List<Schedule> beginnings(List<String> words) {
        List<Schedule> all =
                SHAPES.stream().map(shape -> new Schedule(shape, List.of())).toList();
        if (words.isEmpty())
            return Stream.concat(all.stream(), beginnings(List.of(DIVERGED.split(" "))).stream())
                    .toList();
        Schedule given = all.stream()
                .filter(each -> each.shape().name().equals(words.getFirst()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no group " + words.getFirst()));
        for (String word : words.subList(1, words.size())) {
            Action action = Action.parse(word);
            Group group = given.play();
            group.machines.forEach(Machine::exitIfRemoved);
            if (!action.isPossible(group)) throw new IllegalArgumentException(word + " cannot happen in\n" + group);
            given = given.then(action);
        }
        return List.of(given);
    }

    /** Throws a {@link Violation} that tells the first schedule to break a law. Returns the number of states. */
    int explore(List<Schedule> beginnings, int depth) {
        return explore(beginnings, depth, Long.MAX_VALUE);
    }

    private int explore(List<Schedule> beginnings, int depth, long secondsMax) {
        List<Schedule> level = beginnings;
        level.forEach(this::visit);
        for (int done = 0; done < depth; done++) {
            List<Schedule> next = new ArrayList<>();
            for (Schedule schedule : level) {
                if (TimeUnit.NANOSECONDS.toSeconds(cpuNanos() - beganCpuNanos) >= secondsMax) return seen.size();
                for (Action action : schedule.next()) {
                    Schedule longer = schedule.then(action);
                    if (visit(longer) && done + 1 < depth) next.add(longer);
                }
            }
            level = next;
            out.println("depth " + (done + 1) + " holds: " + effort());
        }
        if (depth == 0) out.println("it holds: " + effort());
        stalls.forEach((stall, times) -> out.println("healings with " + stall + ": " + times));
        return seen.size();
    }

    /** Checks the state that a schedule ends in, and returns whether it is new. */
    private boolean visit(Schedule schedule) {
        Group group = null;
        String then = "";
        try {
            group = schedule.play();
            if (!seen.add(group.fingerprint())) return false;
            List<Ending> endings = Ending.all(group);
            then = "  then every member reads\n";
            for (Machine each : group.machines) {
                if (each.listens()) each.node().readIndex(group.laws.asked());
            }
            group.settle();
            for (Ending ending : endings) {
                if (!ending.equals(endings.getFirst())) group = schedule.play();
                then = "  then " + ending.words() + "\n";
                for (Stall stall : Healing.heal(group, ending)) note(stall, schedule);
            }
            return true;
        } catch (RuntimeException broken) { // a law, or a check of the product's own
            String what = broken instanceof Violation ? broken.getMessage() : broken.toString();
            throw new Violation(
                    "core",
                    what + "\n" + schedule.words() + then + (group == null ? "" : group + "\n") + "found after "
                            + effort() + "\nreproduce: " + schedule.command(),
                    broken);
        }
    }

    private void note(Stall stall, Schedule schedule) {
        if (stalls.merge(stall, 1, Integer::sum) > 1) return;
        out.println("excused, " + stall + ": " + stall.words + "; first in " + schedule.command());
    }

    private String effort() {
        return "%d states, %.1f CPU seconds".formatted(seen.size(), (cpuNanos() - beganCpuNanos) / 1e9);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
