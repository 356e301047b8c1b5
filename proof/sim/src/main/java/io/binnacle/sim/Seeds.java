package io.binnacle.sim;

import io.binnacle.member.autopilot.Mode;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.World;
import java.util.List;

/** Parameters derived solely from the seed number. */
final class Seeds {

    /** Most runs have an autopilot. */
    private static final List<Mode> MODES = List.of(Mode.OFF, Mode.SELF, Mode.SELF, Mode.FULL, Mode.FULL);

    private Seeds() {}

    /** A seed's duration in virtual time. */
    static int seconds(long seed) {
        return switch ((int) Math.floorMod(seed / 10, 5L)) {
            case 0 -> 25;
            case 1 -> 40;
            case 2, 3 -> 60;
            default -> 110;
        };
    }

    /** The mode of a seed's autopilots. */
    static Mode mode(long seed) {
        return MODES.get(new World(seed, null).stream("autopilot").nextInt(MODES.size()));
    }

    /** The first seed from the given one on that is long and dense with faults. About one in seven is. */
    static long stormy(long from) {
        long seed = from;
        while (seconds(seed) < 60 || !Faults.isStormy(seed)) seed++;
        return seed;
    }

    /** Whether a seed's members keep audit logs. Most run without, as by default. */
    static boolean audits(long seed) {
        return Math.floorMod(seed, 14L) == 11;
    }

    /** The number of members in a seed's cluster. */
    static int members(long seed) {
        return switch ((int) Math.floorMod(seed, 10L)) {
            case 0 -> 1;
            case 1, 2, 3 -> 5;
            default -> 3;
        };
    }
}
