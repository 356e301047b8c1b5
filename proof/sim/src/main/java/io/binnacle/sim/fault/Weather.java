package io.binnacle.sim.fault;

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

    static Weather draw(SplittableRandom random, List<FaultKind> ofMany, List<FaultKind> ofOne) {
        int kind = random.nextInt(20);
        if (kind == 0) return new Weather(List.of(), List.of(), SECOND, SECOND);
        if (kind < 4) {
            List<FaultKind> many = List.of(ofMany.get(random.nextInt(ofMany.size())));
            List<FaultKind> one = List.of(ofOne.get(random.nextInt(ofOne.size())));
            return new Weather(kind == 1 ? List.of() : many, kind == 2 ? List.of() : one, 4 * SECOND, 8 * SECOND);
        }
        int hundredth = 40 + random.nextInt(100); // 100 or more keeps all kinds
        return new Weather(
                some(ofMany, hundredth, random),
                some(ofOne, hundredth, random),
                SECOND / 2 + random.nextLong(5 * SECOND),
                4 * SECOND);
    }

    private static List<FaultKind> some(List<FaultKind> kinds, int hundredth, SplittableRandom random) {
        List<FaultKind> some = new ArrayList<>(kinds);
        some.removeIf(_ -> random.nextInt(100) >= hundredth);
        return List.copyOf(some);
    }

    /** The fault kinds to choose from. */
    List<FaultKind> kinds(boolean many) {
        return many ? ofMany : ofOne;
    }
}
