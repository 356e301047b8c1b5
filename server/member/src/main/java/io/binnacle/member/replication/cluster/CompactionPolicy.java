package io.binnacle.member.replication.cluster;

import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.GoNumbers;
import java.util.concurrent.TimeUnit;

/** The history retention policy for auto-compaction. */
public sealed interface CompactionPolicy {

    /** Retains all history. */
    record Off() implements CompactionPolicy {}

    /** Retains history newer than this age. A negative {@code nanos} retains nothing. */
    record Periodic(long nanos) implements CompactionPolicy {}

    /** Retains up to this many of the latest revisions. */
    record Revisions(long count) implements CompactionPolicy {}

    /**
     * Parses a retention. A plain number means hours or revisions. Anything else is a duration; in revision mode its
     * nanoseconds are taken as the revision count.
     *
     * @param byRevision true for {@code revision} mode, false for {@code periodic}
     * @throws GoNumbers.Malformed with Go's message if the value is neither a number nor a duration
     */
    static CompactionPolicy of(boolean byRevision, String retention) throws GoNumbers.Malformed {
        long amount = amount(byRevision, retention);
        if (amount == 0) return new Off();
        return byRevision ? new Revisions(amount) : new Periodic(amount);
    }

    /** The retention as shown in the startup log line, which treats revisions as nanoseconds. */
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
