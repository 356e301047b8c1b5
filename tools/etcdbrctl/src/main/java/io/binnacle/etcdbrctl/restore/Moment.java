package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.base.Bytes;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.FlagType;
import io.binnacle.base.command.FlagValues;
import io.binnacle.base.command.GoQuote;
import io.binnacle.base.command.RawText;
import io.binnacle.etcdbrctl.cli.Options;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;

/**
 * A point in a cluster's past, as a user names it.
 *
 * @param target a revision, a time or the latest state
 * @param timeline 0 for the newest, or for the one that was current at the time
 * @param beforeChangeOf if not empty, the moment lies just before this key's last change up to the target
 */
record Moment(Target target, long timeline, Bytes beforeChangeOf) {
    static final Moment LATEST = new Moment(new Target.Latest(), 0, Bytes.EMPTY);
    static final Flag TIMELINE =
            Flag.of(FlagType.UINT32, "timeline", "0", "the history to use, as numbered by list; by default the newest");

    private static final List<String> TARGETS = List.of("to-revision", "to-time", "latest");

    static Flag[] flags() {
        return new Flag[] {
            Flag.of(FlagType.INT, "to-revision", "0", "use the state at this revision"),
            Flag.of(FlagType.STRING, "to-time", "", "use the state at this time, such as 2026-05-04T03:00:00Z"),
            Flag.of(
                    FlagType.STRING,
                    "before-change-of",
                    "",
                    "use the state just before this key's last change, up to --to-revision or --to-time"),
            Flag.bool("latest", "use the newest state in the store"),
            TIMELINE
        };
    }

    static boolean isGiven(FlagValues flags) {
        return flags.given("before-change-of") || TARGETS.stream().anyMatch(flags::given);
    }

    static Moment read(FlagValues flags) throws CommandFailure {
        if (TARGETS.stream().filter(flags::given).count() > 1) {
            throw Options.invalid("give only one of --to-revision, --to-time and --latest");
        }
        Bytes key = Bytes.of(RawText.bytes(flags.string("before-change-of")));
        if (flags.given("before-change-of") && key.isEmpty()) throw Options.invalid("--before-change-of is empty");
        Target target = new Target.Latest();
        if (flags.given("to-revision")) target = revision(flags.number("to-revision"));
        if (flags.given("to-time")) target = time(flags.string("to-time"), "");
        return new Moment(target, flags.number("timeline"), key);
    }

    /** Parses an argument: a revision, a time or {@code latest}. */
    static Target parse(String word) throws CommandFailure {
        if (word.equals("latest")) return new Target.Latest();
        return word.matches("[0-9]{1,18}")
                ? revision(Long.parseLong(word))
                : time(word, "a revision, latest, live or ");
    }

    private static Target revision(long revision) throws CommandFailure {
        if (revision < 1) throw Options.invalid("there is no revision " + revision + ": revisions begin at 1");
        return new Target.Revision(revision);
    }

    private static Target time(String text, String alternatives) throws CommandFailure {
        try {
            return new Target.Time(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            throw Options.invalid(GoQuote.quote(text) + " is not " + alternatives
                    + "a time with its zone, such as 2026-05-04T03:00:00Z or 2026-05-04T05:00:00+02:00");
        }
    }

    /** The plan that reaches the target, without regard to the key. */
    Plan planTarget(Archive archive) throws IOException {
        return archive.plan(target, timeline, Set.of());
    }

    boolean isLatest() {
        return target instanceof Target.Latest && beforeChangeOf.isEmpty();
    }
}
