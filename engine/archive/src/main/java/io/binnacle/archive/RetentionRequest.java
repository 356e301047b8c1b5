package io.binnacle.archive;

import static java.util.Objects.requireNonNullElse;

import io.binnacle.archive.catalog.Retention;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The parts of a {@link Retention} that a run's flags state. The others are null, and stay as the archive has them. */
public record RetentionRequest(
        Caller caller,
        Retention.@Nullable Policy policy,
        @Nullable Duration deltas,
        @Nullable Duration window,
        @Nullable Duration oldTimelines) {

    /** Who asks, which decides whether the archive may come to keep less. */
    public enum Caller {
        /** A run by hand or by a timer. It can only make the archive keep more. */
        ONE_OFF,
        /** The continuous backup, whose flags are the archive's configuration. */
        SERVICE,
        /** {@code prune --set-retention}. It replaces the rules, and applies them to inherited backups too. */
        OPERATOR
    }

    /** A request that states nothing. */
    public static RetentionRequest none(Caller caller) {
        return new RetentionRequest(caller, null, null, null, null);
    }

    /** Whether it may end the protection of the backups from before the archive recorded its rules. */
    boolean coversInherited() {
        return caller == Caller.OPERATOR || (caller == Caller.SERVICE && !equals(none(caller)));
    }

    Retention over(Retention other) {
        return new Retention(
                requireNonNullElse(policy, other.policy()),
                requireNonNullElse(deltas, other.deltas()),
                requireNonNullElse(window, other.window()),
                requireNonNullElse(oldTimelines, other.oldTimelines()));
    }
}
