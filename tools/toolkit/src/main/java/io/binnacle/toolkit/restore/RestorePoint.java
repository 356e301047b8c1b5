package io.binnacle.toolkit.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.Times;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.GoQuote;
import io.binnacle.base.text.RawText;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/**
 * A point in a cluster's past, as a user names it.
 *
 * @param target a revision, a time or the latest state
 * @param timeline 0 for the main one, or for the one that was current at the time
 * @param beforeChangeOf if not empty, the moment lies just before this key's last change up to the target
 */
public record RestorePoint(Target target, long timeline, Bytes beforeChangeOf) {
    public static final RestorePoint LATEST = new RestorePoint(new Target.Latest(), 0, Bytes.EMPTY);
    public static final Flag TIMELINE = Flag.of(
            FlagType.UINT32, "timeline", "0", "the history to use, as numbered by list; by default the main one");

    private static final List<String> TARGETS = List.of("to-revision", "to-time", "latest");
    /** A smaller number, which as Unix time lies before July 2017, is always a revision. */
    private static final long EPOCH_SECONDS_MIN = 1_500_000_000;

    private static final long REVISIONS_IN_BASE_MAX = 10_000_000;

    public static Flag[] flags() {
        return new Flag[] {
            Flag.of(FlagType.INT, "to-revision", "0", "use the state at this revision"),
            Flag.string("to-time", "use the state at this time, such as 2026-05-04T03:00:00Z or \"10m ago\""),
            Flag.string(
                    "before-change-of",
                    "use the state just before this key's last change, up to --to-revision or --to-time"),
            Flag.bool("latest", "use the newest state in the store"),
            TIMELINE
        };
    }

    public static boolean isGiven(FlagValues flags) {
        return flags.given("before-change-of") || TARGETS.stream().anyMatch(flags::given);
    }

    public static RestorePoint read(FlagValues flags) throws CommandFailure {
        if (TARGETS.stream().filter(flags::given).count() > 1) {
            throw Options.invalid("give only one of --to-revision, --to-time and --latest");
        }
        Bytes key = Bytes.of(RawText.bytes(flags.string("before-change-of")));
        if (flags.given("before-change-of") && key.isEmpty()) throw Options.invalid("--before-change-of is empty");
        Target target = new Target.Latest();
        if (flags.given("to-revision")) target = revision(flags.number("to-revision"));
        if (flags.given("to-time")) target = time(flags.string("to-time"), "");
        return new RestorePoint(target, flags.number("timeline"), key);
    }

    /** Parses an argument: a revision, a time or {@code latest}. The timelines tell a revision from Unix time. */
    public static Target parse(String word, List<Timeline> timelines) throws CommandFailure {
        if (word.equals("latest")) return new Target.Latest();
        if (word.matches("[0-9]{1,18}") && isRevision(Long.parseLong(word), timelines)) {
            return revision(Long.parseLong(word));
        }
        return time(word, "a revision, latest or ");
    }

    /**
     * Tells a revision from Unix time. A bumped revision can be as large as a recent Unix time, so a number in that
     * range is a revision only if a timeline has revisions near it.
     */
    private static boolean isRevision(long number, List<Timeline> timelines) {
        long seconds = number >= 1000 * EPOCH_SECONDS_MIN ? number / 1000 : number;
        if (seconds < EPOCH_SECONDS_MIN
                || seconds > Instant.now().plus(Duration.ofDays(1)).getEpochSecond()) {
            return true;
        }
        return timelines.stream()
                .anyMatch(timeline -> number <= timeline.last()
                        && number > timeline.items().getFirst().last() - REVISIONS_IN_BASE_MAX);
    }

    private static Target revision(long revision) throws CommandFailure {
        if (revision < 1) throw Options.invalid("there is no revision " + revision + ": revisions begin at 1");
        return new Target.Revision(revision);
    }

    private static Target time(String text, String alternatives) throws CommandFailure {
        try {
            return new Target.Time(new Times(Instant.now(), ZoneId.systemDefault()).parse(text));
        } catch (Times.Unknown e) {
            throw Options.invalid(GoQuote.quote(text) + " is not " + alternatives + Times.EXAMPLES);
        } catch (Times.Unclear e) {
            throw Options.invalid(Log.describe(e));
        }
    }

    /** The plan that reaches the target, without regard to the key. */
    public Plan planTarget(Archive archive) throws IOException {
        return archive.plan(target, timeline);
    }

    /** The same, from a catalog that the caller has just got from the archive. */
    public Plan planTarget(Archive archive, Catalog catalog) throws IOException {
        return archive.plan(catalog, target, timeline, Set.of());
    }

    public boolean isLatest() {
        return target instanceof Target.Latest && beforeChangeOf.isEmpty();
    }
}
