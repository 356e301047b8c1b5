package io.binnacle.sim;

import io.binnacle.member.state.actions.Mode;
import io.binnacle.sim.world.World;
import java.util.List;

/** Parameters derived solely from the seed number. */
final class Seeds {

    /** Most runs have an autopilot. */
    private static final List<Mode> MODES = List.of(Mode.OFF, Mode.SELF, Mode.SELF, Mode.FULL, Mode.FULL);

    private static final int FULL_EVERY = 5;
    private static final int PODS_EVERY = 50;
    private static final int LEAN_SECONDS = 40;
    private static final List<Integer> FULL_SECONDS = List.of(25, 40, 40, 60, 80);
    private static final List<Integer> LEAN_MEMBERS = List.of(1, 2, 2, 3, 3, 3, 3, 3, 5);
    private static final List<Integer> FULL_MEMBERS = List.of(1, 5, 3, 3, 5, 3, 3, 5, 3, 3);

    private Seeds() {}

    /** Whether a seed has few clients and few kinds of fault. The others are called full. */
    static boolean isLean(long seed) {
        return seed % FULL_EVERY != 0;
    }

    /** A seed's duration in virtual time. Any 50 consecutive full seeds pair each duration with each size. */
    static int seconds(long seed) {
        long full = seed / FULL_EVERY;
        return isLean(seed) ? LEAN_SECONDS : pick(FULL_SECONDS, full + full / FULL_MEMBERS.size());
    }

    /** The number of a seed's founders, or 0 if it runs a StatefulSet. */
    static int members(long seed) {
        if (Math.floorMod(seed, PODS_EVERY) == 2) return 0;
        return isLean(seed) ? pick(LEAN_MEMBERS, seed) : pick(FULL_MEMBERS, seed / FULL_EVERY);
    }

    private static int pick(List<Integer> choices, long number) {
        return choices.get(Math.floorMod(number, choices.size()));
    }

    /** The mode of a seed's autopilots. */
    static Mode mode(long seed) {
        if (members(seed) == 0) return Mode.FULL;
        return MODES.get(new World(seed, null).stream("autopilot").nextInt(MODES.size()));
    }

    /** Whether a seed's members keep audit logs. Most run without, as by default. */
    static boolean audits(long seed) {
        return Math.floorMod(seed, 14L) == 11;
    }
}
