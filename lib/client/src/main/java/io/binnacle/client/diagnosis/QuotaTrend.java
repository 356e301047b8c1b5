package io.binnacle.client.diagnosis;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How fast a member's quota is being used up.
 *
 * @param bytesPerHour negative if space is being freed
 * @param measured the period over which the rate was measured
 * @param untilFull null if there is no quota, or the measurement is too short to tell
 */
public record QuotaTrend(
        long bytesPerHour, Duration measured, @Nullable Duration untilFull) {
    /** A forecast may span at most this multiple of the measured period, so that a burst is not taken for a trend. */
    private static final int REACH = 1000;

    private static final double HOUR_SECONDS = 3600;

    static QuotaTrend of(MemberReport sample, long bytesPerHour, Duration measured) {
        if (bytesPerHour <= 0 || sample.quotaBytes() == 0) return new QuotaTrend(bytesPerHour, measured, null);
        long roomBytes = Math.max(0, sample.quotaBytes() - sample.chargedBytes());
        Duration left = Duration.ofSeconds((long) (HOUR_SECONDS * roomBytes / bytesPerHour));
        return new QuotaTrend(bytesPerHour, measured, left.dividedBy(REACH).compareTo(measured) <= 0 ? left : null);
    }
}
