package io.binnacle.sim;

/** Parameters derived solely from the seed number. */
final class Seeds {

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

    /** The number of members in a seed's cluster. */
    static int members(long seed) {
        return switch ((int) Math.floorMod(seed, 10L)) {
            case 0 -> 1;
            case 1, 2, 3 -> 5;
            default -> 3;
        };
    }
}
