package io.binnacle.sim.fault;

import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One cluster's fault profile. Most clusters get plenty of every fault, some get a single kind repeatedly, and a few
 * get none.
 *
 * @param ofMany kinds that involve two hosts, repeated according to their weight
 * @param ofOne the other kinds
 * @param gapNanosMax the maximum time between two faults
 * @param lastsNanosMax the maximum duration of most network cuts
 */
record Weather(List<FaultKind> ofMany, List<FaultKind> ofOne, long gapNanosMax, long lastsNanosMax) {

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

    static Weather of(World world) {
        SplittableRandom random = world.stream("weather");
        int kind = random.nextInt(20);
        if (kind == 0) return new Weather(List.of(), List.of(), SECOND, SECOND);
        if (kind < 4) {
            List<FaultKind> many = List.of(OF_MANY_HOSTS.get(random.nextInt(OF_MANY_HOSTS.size())));
            List<FaultKind> one = List.of(OF_ONE_HOST.get(random.nextInt(OF_ONE_HOST.size())));
            return new Weather(kind == 1 ? List.of() : many, kind == 2 ? List.of() : one, 4 * SECOND, 8 * SECOND);
        }
        int hundredth = 40 + random.nextInt(100); // 100 or more keeps all kinds
        return new Weather(
                some(OF_MANY_HOSTS, hundredth, random),
                some(OF_ONE_HOST, hundredth, random),
                SECOND / 2 + random.nextLong(5 * SECOND),
                4 * SECOND);
    }

    private static List<FaultKind> some(List<FaultKind> kinds, int hundredth, SplittableRandom random) {
        List<FaultKind> some = new ArrayList<>(kinds);
        some.removeIf(_ -> random.nextInt(100) >= hundredth);
        return List.copyOf(some);
    }

    /** Whether faults of many kinds come about once a second or more often. */
    boolean isStormy() {
        return ofOne.size() > 1 && gapNanosMax < 2 * SECOND;
    }

    /** The fault kinds to choose from. */
    List<FaultKind> kinds(boolean many) {
        return many ? ofMany : ofOne;
    }
}
