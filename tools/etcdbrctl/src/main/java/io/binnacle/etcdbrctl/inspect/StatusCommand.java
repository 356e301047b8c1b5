package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.Archive;
import io.binnacle.archive.ArchiveHealth;
import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Check;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.restore.ArchiveAction;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.OutputFormat;
import io.binnacle.toolkit.store.ArchiveFlags;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code status}: whether the backups could be relied on now. Reads the journal, a listing and one byte. */
public final class StatusCommand {
    private record Condition(String name, boolean met, String detail) {}

    private static final String AGE = "max-age";
    private static final String VERIFICATION_AGE = "max-verification-age";
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    private StatusCommand() {}

    public static Command command() {
        return new Command("status", "Check that the backups are fresh, whole and verified; exit with 1 if not")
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
                                "longest time without a verification; 0 to need none"))
                .flags(ArchiveFlags.flags())
                .runs(ArchiveAction.ofExisting(StatusCommand::run));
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
                            .list("conditions", objects)
                            .toString());
        } else {
            for (Condition one : conditions) {
                call.out()
                        .line("%-14s  %-6s  %s"
                                .formatted(one.name, one.met ? "ok" : "FAILED", ItemText.text(one.detail)));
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
            return List.of(new Condition(
                    "StoreReachable", false, Log.describe(failed) + "; check the store's flags and credentials"));
        }
        ArchiveHealth health = archive.health(catalog);
        Condition reachable = new Condition(
                "StoreReachable",
                true,
                archive.location() + " holds " + HumanBytes.format(catalog.storedBytes())
                        + health.limits().stream().map("; "::concat).collect(Collectors.joining()));
        Timeline current = catalog.current();
        if (current == null) return List.of(reachable, unless(health, ArchiveHealth.Kind.EMPTY, "BackupFresh", ""));
        String whole = health.notes().isEmpty()
                ? "the store has all that the journal names"
                : "the newest state is whole, but not every earlier one: " + String.join("; ", health.notes());
        return List.of(
                reachable,
                fresh(current, ageMax),
                unless(health, ArchiveHealth.Kind.CHAIN, "ChainComplete", chain(health.plan())),
                unless(
                        health,
                        ArchiveHealth.Kind.UNREADABLE,
                        "BaseReadable",
                        health.plan() == null ? "not tried" : "the store serves it now"),
                unless(health, ArchiveHealth.Kind.DAMAGE, "NothingMissing", whole),
                verified(health, catalog.newestVerdict(current), verificationAgeMax),
                unless(health, ArchiveHealth.Kind.KEY, "KeyUsable", keys(catalog, archive.keys())),
                sameCluster(catalog));
    }

    private static Condition sameCluster(Catalog catalog) {
        Ambiguity ambiguity = catalog.ambiguity();
        String objection = ambiguity != null ? ambiguity.toString() : Ambiguity.objection(catalog.tree());
        return new Condition(
                "SameCluster", objection == null, owner(catalog) + (objection == null ? "" : "; " + objection));
    }

    /** A condition that is met, with this detail, unless there is a fault of a kind. */
    private static Condition unless(ArchiveHealth health, ArchiveHealth.Kind kind, String name, String detail) {
        return health.faults().stream()
                .filter(fault -> fault.kind() == kind)
                .map(fault -> new Condition(name, false, fault.toString()))
                .findFirst()
                .orElse(new Condition(name, true, detail));
    }

    private static Condition fresh(Timeline current, Duration ageMax) {
        if (Fact.Seen.oweUsers(current.seen())) {
            return new Condition(
                    "BackupFresh",
                    false,
                    "users or roles have changed; wait for the service, or " + ArchiveHealth.NEW_BASE);
        }
        return aged(
                "BackupFresh",
                "revision " + current.last() + " of timeline " + current.id(),
                current.lastSign(),
                ageMax,
                "start the backup, or see its log");
    }

    private static Condition verified(ArchiveHealth health, Fact.@Nullable Verified verdict, Duration ageMax) {
        String name = "LastVerified";
        if (verdict == null) return new Condition(name, ageMax.isZero(), "never; run verify");
        if (!verdict.passed()) return unless(health, ArchiveHealth.Kind.VERDICT, name, "");
        return aged(name, "revision " + verdict.revision(), verdict.time(), ageMax, "run verify");
    }

    /** A time in the future would pass for recent until it has come. */
    private static Condition aged(String name, String what, Instant time, Duration ageMax, String remedy) {
        Duration age = Duration.between(time, Instant.now());
        String length = GoDuration.format(TimeUnit.SECONDS.toNanos(age.abs().toSeconds()));
        if (age.plus(CLOCK_TOLERANCE).isNegative()) {
            return new Condition(
                    name, false, what + ", " + length + " in the future; set the clock that is wrong, then " + remedy);
        }
        boolean met = ageMax.isZero() || age.compareTo(ageMax) < 0;
        return new Condition(name, met, what + ", " + length + " ago" + (met ? "" : "; " + remedy));
    }

    private static String chain(@Nullable Plan plan) {
        return plan == null
                ? ""
                : "base: " + plan.base().path() + ", deltas: " + plan.deltas().size() + ", size: "
                        + HumanBytes.format(plan.storedBytes());
    }

    private static String keys(Catalog catalog, Keyring keys) {
        List<String> used = catalog.items().stream()
                .map(Item::keyId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        List<String> absent = used.stream().filter(id -> !keys.has(id)).toList();
        String detail = "keys in use: " + (used.isEmpty() ? "none" : String.join(", ", used));
        if (absent.isEmpty()) return detail;
        return detail
                + (keys.isEmpty()
                        ? " (not checked: no key given)"
                        : " (not given, and needed for earlier moments: " + String.join(", ", absent) + ")");
    }

    private static String owner(Catalog catalog) {
        BranchSettings settings = catalog.settings();
        TimelineTree tree = catalog.tree();
        StringBuilder text = new StringBuilder("cluster: ")
                .append(settings.clusterId() == 0 ? "not recorded" : Long.toHexString(settings.clusterId()))
                .append(settings.get(Setting.MEMBERS) == 0 ? "" : ", members: " + settings.get(Setting.MEMBERS));
        long accepted = tree.awaited();
        Timeline main = Check.present(catalog.current());
        if (accepted != 0) {
            text.append("; cluster %x is accepted, and has yet to be backed up".formatted(accepted));
        } else if (main.id() == tree.get(Setting.CHOSEN) || main.origin().isMove()) {
            text.append(", accepted by an operator");
        }
        for (Branch other : tree.open()) {
            if (!other.equals(catalog.own()) && !tree.unruled().contains(other))
                text.append("; beside it is ")
                        .append(Check.present(other.head()).describe());
        }
        return text.toString();
    }
}
