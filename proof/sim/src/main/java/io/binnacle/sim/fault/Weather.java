package io.binnacle.sim.fault;

import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * One cluster's fault profile. Most full seeds get plenty of every fault, some get a single kind repeatedly, and a few
 * get none. A lean seed gets a few kinds, so that they meet each other often.
 *
 * @param ofMany kinds that involve two hosts, repeated according to their weight
 * @param ofOne the other kinds
 * @param gapNanosMax the maximum time between two faults
 * @param lastsNanosMax the maximum duration of most network cuts
 * @param triggers the messages that call for a fault
 * @param lagging the name of the agent that a trigger first stalls, which keeps its window open for the fault; or null
 */
record Weather(
        List<FaultKind> ofMany,
        List<FaultKind> ofOne,
        long gapNanosMax,
        long lastsNanosMax,
        Set<Trigger> triggers,
        @Nullable String lagging) {

    private static final long SECOND = 1_000_000_000L;
    private static final List<FaultKind> OF_MANY_HOSTS = List.of(
            FaultKind.CUT,
            FaultKind.ONE_WAY_CUT,
            FaultKind.PARTITION,
            FaultKind.PARTITION,
            FaultKind.ISOLATION,
            FaultKind.ISOLATION,
            FaultKind.LOSS,
            FaultKind.DELAY,
            FaultKind.DUPLICATION,
            FaultKind.REORDERING,
            FaultKind.TRANSFER,
            FaultKind.TRANSFER,
            FaultKind.POWER_LOSS_AHEAD,
            FaultKind.REPLACEMENT,
            FaultKind.REPLACEMENT,
            FaultKind.RESHAPING,
            FaultKind.RESHAPING,
            FaultKind.OVERLAP,
            FaultKind.ROT,
            FaultKind.WIPE,
            FaultKind.STALE_COPY,
            FaultKind.ROLLBACK);
    private static final List<FaultKind> OF_ONE_HOST = List.of(
            FaultKind.KILL,
            FaultKind.KILL,
            FaultKind.POWER_LOSS,
            FaultKind.POWER_LOSS,
            FaultKind.POWER_LOSS_AT_WRITE,
            FaultKind.POWER_LOSS_AT_WRITE,
            FaultKind.KILL_AT_WRITE,
            FaultKind.KILL_AT_WRITE,
            FaultKind.LONG_SYNC,
            FaultKind.UNREADABLE,
            FaultKind.STOP,
            FaultKind.PLANNED_STOP,
            FaultKind.BLACKOUT,
            FaultKind.PAUSE,
            FaultKind.STANDSTILL,
            FaultKind.STANDSTILL,
            FaultKind.DISK_FULL,
            FaultKind.FAILED_SYNC,
            FaultKind.SLOW_DISK,
            FaultKind.SLOW_DISK,
            FaultKind.DRIFT,
            FaultKind.CLOCK_JUMP,
            FaultKind.CLIENT_CUT,
            FaultKind.BIT_FLIP,
            FaultKind.RESHAPING);
    /** The agents that lag most in practice. */
    private static final List<String> LAGGARDS = List.of("apply", "apply", "log-writer");
    /** Stalls on several triggers would stop the cluster, so a seed has one of these. */
    private static final List<Trigger> STALLING =
            List.of(Trigger.CHANGE, Trigger.CHANGE, Trigger.SNAPSHOT, Trigger.VOTE);
    /** Most lean seeds have one of these. */
    private static final List<FaultKind> THEMES = List.of(
            FaultKind.OVERLAP,
            FaultKind.OVERLAP,
            FaultKind.RESHAPING,
            FaultKind.REPLACEMENT,
            FaultKind.WIPE,
            FaultKind.WIPE,
            FaultKind.STALE_COPY,
            FaultKind.ROLLBACK,
            FaultKind.ROT);

    /** One lean seed in three has one of these, and one full seed in two. */
    private static final List<FaultKind> DISASTERS = List.of(
            FaultKind.RESTORE,
            FaultKind.RESTORE,
            FaultKind.FORCE,
            FaultKind.RESTORE,
            FaultKind.SITE_ROLLBACK,
            FaultKind.SITE_ROLLBACK,
            FaultKind.FLIPPED_VALUE,
            FaultKind.STANDBY,
            FaultKind.STRANGER);

    private static final List<FaultKind> OF_PODS =
            List.of(FaultKind.SCALING, FaultKind.SCALING, FaultKind.POD_DELETION, FaultKind.KUBERNETES_OUTAGE);

    /** Draws a seed's weather. No founders stand for a StatefulSet. */
    static Weather of(World world, int founders, boolean lean) {
        SplittableRandom random = world.stream("weather");
        if (founders == 0) return ofPods(random);
        return lean ? lean(random, founders) : full(random);
    }

    private static Weather ofPods(SplittableRandom random) {
        List<FaultKind> one = draw(OF_ONE_HOST, 3, random);
        one.addAll(OF_PODS);
        return new Weather(draw(OF_MANY_HOSTS, 2, random), one, 6 * SECOND, 8 * SECOND, Set.of(Trigger.CHANGE), null);
    }

    /** Draws a lean seed's weather. Fewer than three members can only change, since they have none to spare. */
    private static Weather lean(SplittableRandom random, int founders) {
        List<FaultKind> many = draw(OF_MANY_HOSTS, 1 + random.nextInt(2), random);
        List<FaultKind> one = draw(OF_ONE_HOST, 1 + random.nextInt(3), random);
        Set<Trigger> triggers = EnumSet.allOf(Trigger.class);
        triggers.removeIf(_ -> random.nextInt(3) == 0);
        String lagging = random.nextInt(5) < 2 ? LAGGARDS.get(random.nextInt(LAGGARDS.size())) : null;
        if (lagging != null) triggers = Set.of(STALLING.get(random.nextInt(STALLING.size())));
        if (founders < 3 || triggers.equals(Set.of(Trigger.CHANGE))) {
            one.add(random.nextBoolean() ? FaultKind.OVERLAP : FaultKind.RESHAPING);
        } else {
            many.addAll(draw(THEMES, 1, random));
        }
        if (random.nextInt(3) == 0) one.addAll(draw(DISASTERS, 1, random));
        return new Weather(many, one, SECOND / 4 + random.nextLong(3 * SECOND), 4 * SECOND, triggers, lagging);
    }

    private static List<FaultKind> draw(List<FaultKind> kinds, int count, SplittableRandom random) {
        List<FaultKind> drawn = new ArrayList<>();
        while (drawn.size() < count) drawn.add(kinds.get(random.nextInt(kinds.size())));
        return drawn;
    }

    /** Draws a full seed's weather. */
    private static Weather full(SplittableRandom random) {
        int kind = random.nextInt(20);
        if (kind == 0) return new Weather(List.of(), List.of(), SECOND, SECOND, Set.of(), null);
        if (kind < 4) {
            List<FaultKind> many = draw(OF_MANY_HOSTS, kind == 1 ? 0 : 1, random);
            List<FaultKind> one = draw(OF_ONE_HOST, kind == 2 ? 0 : 1, random);
            return new Weather(many, one, 4 * SECOND, 8 * SECOND, Set.of(), null);
        }
        int hundredth = 40 + random.nextInt(100); // 100 or more keeps all kinds
        List<FaultKind> one = some(OF_ONE_HOST, hundredth, random);
        one.addAll(draw(DISASTERS, random.nextInt(2), random));
        return new Weather(
                some(OF_MANY_HOSTS, hundredth, random),
                one,
                SECOND / 2 + random.nextLong(5 * SECOND),
                4 * SECOND,
                Set.of(),
                null);
    }

    private static List<FaultKind> some(List<FaultKind> kinds, int hundredth, SplittableRandom random) {
        List<FaultKind> some = new ArrayList<>(kinds);
        some.removeIf(_ -> random.nextInt(100) >= hundredth);
        return some;
    }
}
