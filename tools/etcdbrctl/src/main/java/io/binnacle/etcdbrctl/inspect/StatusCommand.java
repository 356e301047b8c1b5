package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Planner;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.command.Command;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.FlagType;
import io.binnacle.base.command.GoDuration;
import io.binnacle.base.command.HumanBytes;
import io.binnacle.base.command.Invocation;
import io.binnacle.etcdbrctl.cli.JsonObject;
import io.binnacle.etcdbrctl.cli.Log;
import io.binnacle.etcdbrctl.cli.OutputFormat;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** {@code status}: whether the backups could be relied on now. Reads the journal and a listing, but no object. */
public final class StatusCommand {
    private record Condition(String name, boolean met, String detail) {}

    private static final String AGE = "max-age";
    private static final String VERIFICATION_AGE = "max-verification-age";

    private StatusCommand() {}

    /** The command. */
    public static Command command() {
        return ArchiveFlags.with(
                new Command("status", "Check that the backups are fresh, whole and verified; exit with 1 if not")
                        .exactly(0)
                        .flags(
                                Flag.of(
                                        FlagType.DURATION,
                                        AGE,
                                        "10m0s",
                                        "longest time without a sign of the writer; 0 for any"),
                                Flag.of(
                                        FlagType.DURATION,
                                        VERIFICATION_AGE,
                                        "48h0m0s",
                                        "longest time without a verification; 0 to need none")),
                StatusCommand::run);
    }

    private static void run(Invocation call, Archive archive) throws IOException, CommandFailure {
        OutputFormat format = OutputFormat.of(call.flags());
        List<Condition> conditions = conditions(
                archive,
                RetentionFlags.duration(call.flags(), AGE),
                RetentionFlags.duration(call.flags(), VERIFICATION_AGE));
        boolean healthy = conditions.stream().allMatch(Condition::met);
        if (format == OutputFormat.JSON) {
            List<JsonObject> objects = conditions.stream()
                    .map(one -> new JsonObject()
                            .put("type", one.name)
                            .put("status", one.met)
                            .put("message", one.detail))
                    .toList();
            call.out()
                    .line(new JsonObject()
                            .put("healthy", healthy)
                            .objects("conditions", objects)
                            .toString());
        } else {
            for (Condition one : conditions) {
                call.out()
                        .line("%-14s  %-6s  %s".formatted(one.name, one.met ? "ok" : "FAILED", Shown.text(one.detail)));
            }
        }
        if (!healthy) throw CommandFailure.silent(1);
    }

    private static List<Condition> conditions(Archive archive, Duration ageMax, Duration verificationAgeMax)
            throws IOException {
        Catalog catalog;
        try {
            catalog = archive.catalog();
        } catch (IOException failed) {
            return List.of(new Condition("StoreReachable", false, Log.describe(failed)));
        }
        Condition reachable = new Condition(
                "StoreReachable", true, archive.location() + " holds " + HumanBytes.format(catalog.storedBytes()));
        Timeline current = catalog.current();
        if (current == null) return List.of(reachable, new Condition("BackupFresh", false, "there is no backup"));
        List<String> problems = catalog.problems();
        return List.of(
                reachable,
                new Condition(
                        "BackupFresh",
                        within(current.time(), ageMax),
                        "revision " + current.last() + " of timeline " + current.id() + ", " + ago(current.time())),
                chain(archive, catalog),
                new Condition(
                        "NothingMissing",
                        problems.isEmpty(),
                        problems.isEmpty() ? "the store has all that the journal names" : String.join("; ", problems)),
                verified(catalog, current, verificationAgeMax),
                keys(catalog, archive.keys()));
    }

    private static Condition chain(Archive archive, Catalog catalog) throws IOException {
        try {
            Plan plan = new Planner(
                            catalog, archive.location(), item -> !catalog.missing(item), archive.reader()::openDelta)
                    .plan(new Target.Latest(), 0);
            return new Condition(
                    "ChainComplete",
                    true,
                    "base: " + plan.base().path() + ", deltas: " + plan.deltas().size() + ", size: "
                            + HumanBytes.format(plan.storedBytes()));
        } catch (Unrestorable broken) {
            return new Condition("ChainComplete", false, Log.describe(broken));
        }
    }

    private static Condition verified(Catalog catalog, Timeline current, Duration ageMax) {
        for (Item base : current.bases().reversed()) {
            Fact.Verified verdict = catalog.verdict(base);
            if (verdict == null) continue;
            String detail = "revision " + verdict.revision() + ", " + ago(verdict.time());
            return new Condition(
                    "LastVerified",
                    verdict.passed() && within(verdict.time(), ageMax),
                    verdict.passed() ? detail : detail + ": " + verdict.failure());
        }
        return new Condition("LastVerified", ageMax.isZero(), "never; run verify");
    }

    /** Without any key this only reports, so that a monitor need not be trusted with the keys. */
    private static Condition keys(Catalog catalog, Keyring keys) {
        List<String> used = catalog.items().stream()
                .map(Item::keyId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        List<String> absent = used.stream().filter(id -> !keys.has(id)).toList();
        if (!keys.isEmpty() && !absent.isEmpty()) {
            return new Condition("KeyUsable", false, "keys needed but not given: " + String.join(", ", absent));
        }
        String detail = "keys in use: " + (used.isEmpty() ? "none" : String.join(", ", used));
        return new Condition("KeyUsable", true, absent.isEmpty() ? detail : detail + " (not checked: no key given)");
    }

    private static boolean within(Instant time, Duration ageMax) {
        return ageMax.isZero() || time.plus(ageMax).isAfter(Instant.now());
    }

    private static String ago(Instant time) {
        long seconds = Math.max(0, Duration.between(time, Instant.now()).toSeconds());
        return GoDuration.format(TimeUnit.SECONDS.toNanos(seconds)) + " ago";
    }
}
