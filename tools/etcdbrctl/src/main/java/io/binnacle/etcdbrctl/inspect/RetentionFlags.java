package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.RetentionRequest;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.toolkit.cli.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The flags that say which backups to keep. One that is not given leaves the archive's own rule in force. */
public final class RetentionFlags {
    private static final String POLICY = "garbage-collection-policy";
    private static final String LIMIT = "max-backups";
    private static final String DELTAS = "delta-snapshot-retention-period";
    private static final String WINDOW = "keep-window";
    private static final String OLD_TIMELINES = "keep-old-timelines";

    private RetentionFlags() {}

    public static Flag[] flags() {
        List<Flag> flags = new ArrayList<>(List.of(
                Flag.of(FlagType.STRING, POLICY, "Exponential", "which bases to keep: Exponential or LimitBased")
                        .offering("Exponential", "LimitBased"),
                Flag.of(FlagType.UINT, LIMIT, "7", "number of bases that LimitBased keeps")
                        .letter('m'),
                Flag.of(
                        FlagType.DURATION,
                        DELTAS,
                        "0s",
                        "keep every moment this long; if not given, as the store has recorded, or 24h"),
                Flag.of(FlagType.DURATION, WINDOW, "0s", "keep every moment this long, with all bases and deltas"),
                Flag.of(
                        FlagType.DURATION,
                        OLD_TIMELINES,
                        "168h0m0s",
                        "how long the backups of a new or restored cluster displace none from before")));
        for (Retention.Period period : Retention.Period.values()) {
            flags.add(Flag.of(
                    FlagType.UINT32,
                    name(period),
                    "0",
                    "number of " + period.word() + " bases to keep, instead of a policy"));
        }
        return flags.toArray(Flag[]::new);
    }

    private static String name(Retention.Period period) {
        return "keep-" + period.word();
    }

    /** Checks the values. The two periods go together: giving one of them replaces both. */
    public static RetentionRequest read(FlagValues flags, RetentionRequest.Caller caller) throws CommandFailure {
        Duration deltas = given(flags, DELTAS);
        Duration window = given(flags, WINDOW);
        if (deltas == null && window != null) deltas = Duration.ZERO;
        if (window == null && deltas != null) window = Duration.ZERO;
        return new RetentionRequest(caller, policy(flags), deltas, window, given(flags, OLD_TIMELINES));
    }

    private static @Nullable Duration given(FlagValues flags, String name) throws CommandFailure {
        return flags.given(name) ? duration(flags, name) : null;
    }

    private static Retention.@Nullable Policy policy(FlagValues flags) throws CommandFailure {
        Map<Retention.Period, Long> counts = new EnumMap<>(Retention.Period.class);
        for (Retention.Period period : Retention.Period.values()) {
            if (flags.number(name(period)) == 0) continue;
            if (flags.given(POLICY)) throw Options.invalid("give --" + name(period) + " or --" + POLICY + ", not both");
            counts.put(period, flags.number(name(period)));
        }
        if (!counts.isEmpty()) return Retention.Policy.periodic(counts);
        if (!flags.given(POLICY)) return null;
        String policy = flags.string(POLICY);
        if (policy.equals("Exponential")) return Retention.Policy.EXPONENTIAL;
        if (!policy.equals("LimitBased")) throw Options.invalid("invalid garbage collection policy: " + policy);
        if (flags.number(LIMIT) <= 0) {
            throw Options.invalid(
                    "max backups should be greather than zero for garbage collection policy set to limit based");
        }
        return Retention.Policy.limit(flags.number(LIMIT));
    }

    static Duration duration(FlagValues flags, String name) throws CommandFailure {
        if (flags.nanos(name) < 0) throw Options.invalid("--" + name + " must not be negative");
        return Duration.ofNanos(flags.nanos(name));
    }
}
