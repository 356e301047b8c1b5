package io.binnacle.sim;

/** What the number of a seed alone decides. */
final class Seeds {

    private Seeds() {}

    /** How much virtual time a seed has. */
    static int seconds(long seed) {
        return switch ((int) Math.floorMod(seed / 10, 5L)) {
            case 0 -> 25;
            case 1 -> 40;
            case 2, 3 -> 60;
            default -> 110;
        };
    }

    /** How many members the cluster of a seed has. */
    static int members(long seed) {
        return switch ((int) Math.floorMod(seed, 10L)) {
            case 0 -> 1;
            case 1, 2, 3 -> 5;
            default -> 3;
        };
    }
}
