package io.binnacle.member.cluster;

import io.binnacle.base.command.GoDuration;
import io.binnacle.base.command.GoNumbers;
import java.util.concurrent.TimeUnit;

/** What history is kept when the member compacts by itself. */
public sealed interface CompactionPolicy {

    /** Everything. */
    record Off() implements CompactionPolicy {}

    /** What is younger than this; {@code nanos} may be below 0, and then nothing is. */
    record Periodic(long nanos) implements CompactionPolicy {}

    /** The newest revisions, up to a number. */
    record Revisions(long count) implements CompactionPolicy {}

    /**
     * Reads a retention: a plain number counts hours or revisions, everything else is a duration, whose nanoseconds
     * count as revisions where these are kept.
     *
     * @param byRevision whether the mode is {@code revision}, else {@code periodic}
     * @throws GoNumbers.Malformed with Go's text if it is neither
     */
    static CompactionPolicy of(boolean byRevision, String retention) throws GoNumbers.Malformed {
        long amount = amount(byRevision, retention);
        if (amount == 0) return new Off();
        return byRevision ? new Revisions(amount) : new Periodic(amount);
    }

    /** The retention as the start line shows it, where revisions count as nanoseconds. */
    default long nanos() {
        return switch (this) {
            case Off() -> 0;
            case Periodic(long nanos) -> nanos;
            case Revisions(long count) -> count;
        };
    }

    private static long amount(boolean byRevision, String retention) throws GoNumbers.Malformed {
        if (retention.isEmpty()) return 0;
        boolean plain = retention.length() <= 18 && retention.chars().allMatch(digit -> digit >= '0' && digit <= '9');
        if (!plain) return GoDuration.parse(retention);
        long number = Long.parseLong(retention);
        if (byRevision) return number;
        return Math.min(number, Long.MAX_VALUE / TimeUnit.HOURS.toNanos(1)) * TimeUnit.HOURS.toNanos(1);
    }
}
