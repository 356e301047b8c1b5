package io.binnacle.member.safety.autopilot.space;

/**
 * The levels of use at which something changes.
 *
 * @param quotaBytes negative for none, and then no level is ever reached
 */
record Watermarks(long quotaBytes) {

    /**
     * The smallest quota with a reserve. In a smaller one, the requests under way could fill the last tenth before the
     * pilot has looked, so it fills up as etcd's does.
     */
    private static final long RESERVE_FROM_BYTES = 8_000_000;

    private static final int STEPS = 40;

    /** Whether the last tenth is kept from a prefix that grows without end. */
    boolean hasReserve() {
        return quotaBytes >= RESERVE_FROM_BYTES;
    }

    /** Below this, the quota is far off and the store is counted seldom. */
    long low() {
        return steps(28);
    }

    /** Below this, a refusal is lifted. */
    long resume() {
        return steps(35);
    }

    /** Where the reserve begins. */
    long reserve() {
        return steps(36);
    }

    /** Where half of the reserve is gone. */
    long critical() {
        return steps(38);
    }

    /** The next level in the reserve, at which writes wait for the pilot's judgement. */
    long nextAbove(long bytes) {
        for (int step = 36; step < STEPS && hasReserve(); step++) {
            if (bytes < steps(step)) return steps(step);
        }
        return Long.MAX_VALUE;
    }

    /** The distance between two levels in the reserve. */
    long step() {
        return part(STEPS);
    }

    long tenth() {
        return part(10);
    }

    long quarter() {
        return part(4);
    }

    long whole() {
        return part(1);
    }

    private long part(int divisor) {
        return quotaBytes < 0 ? Long.MAX_VALUE : quotaBytes / divisor;
    }

    private long steps(int count) {
        return quotaBytes < 0 ? Long.MAX_VALUE : quotaBytes / STEPS * count;
    }
}
