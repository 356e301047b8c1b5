package io.binnacle.sim.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What goes wrong in one cluster: in most much of everything, in some a single thing again and again, in a few nothing.
 *
 * @param ofMany kinds that take two hosts, as often as they are to come
 * @param ofOne the others
 * @param gapNanosMax time between two faults
 * @param lastsNanosMax how long most cuts last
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
        int hundredth = 40 + random.nextInt(100); // from 100 on all of them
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

    /** Those to choose from. */
    List<FaultKind> kinds(boolean many) {
        return many ? ofMany : ofOne;
    }
}
