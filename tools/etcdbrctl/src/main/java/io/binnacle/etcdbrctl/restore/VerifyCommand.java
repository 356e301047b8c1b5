package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.ArchiveHealth;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.RestorePoint;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** {@code verify}: checks a store's backups, to one of three depths. */
public final class VerifyCommand {
    private final Invocation call;
    private final Archive archive;
    private final Log log;
    private final CommandResult summary;
    private final Set<String> faults = new LinkedHashSet<>();

    private VerifyCommand(Invocation call, Archive archive) throws CommandFailure {
        this.call = call;
        this.archive = archive;
        log = Log.of(call);
        summary = new CommandResult(call);
    }

    public static Command command() {
        return new Command("verify", "Check that the backups can be restored")
                .describes("""
                    Checks the backups, and exits with 1 if the moment or the newest state is damaged. Damage that a newer,
                    verified full snapshot makes up for is a warning. The secondary store is not used. The levels:

                      records   the journal is whole, its objects exist, and the moment can be reached
                      hashes    that, and every object in the store is read and has the right checksum
                      full      records, and the moment is restored in a scratch directory, where the file's
                                pages are checked and its HashKV is compared with the one the cluster reported\
                    """)
                .flags(ArchiveFlags.flags())
                .flags(RestorePoint.flags())
                .flags(Flag.of(FlagType.STRING, "level", "full", "what to check: records, hashes or full")
                        .offering("records", "hashes", "full"))
                .exactly(0)
                .runs(ArchiveAction.of((call, archive) -> new VerifyCommand(call, archive.alone()).run()));
    }

    private void run() throws IOException, CommandFailure {
        String level = call.flags().string("level");
        if (!Set.of("records", "hashes", "full").contains(level)) {
            throw Options.invalid("--level must be records, hashes or full");
        }
        RestorePoint moment = RestorePoint.read(call.flags());
        Catalog catalog = archive.catalog();
        summary.put("level", level).put("objects", catalog.items().size());
        faults.addAll(catalog.acuteProblems());
        Set<String> past = new LinkedHashSet<>(catalog.pastProblems());
        past.addAll(archive.checkJournal(catalog.own()));
        Map<Item, String> damaged = level.equals("hashes") ? checkObjects(catalog) : Map.of();
        Predicate<Item> superseded = catalog.superseded();
        damaged.forEach((item, why) -> (superseded.test(item) ? past : faults).add(why));
        past.removeAll(faults);
        try (Scratch scratch = Scratch.in(ArchiveAction.tempDirectory(call))) {
            PlanReplayer replayer = new PlanReplayer(archive, scratch.path(), PlanReplayer.Mode.LOOK, log);
            Plan plan = replayer.locate(moment, moment.planTarget(archive));
            plan.warnings().forEach(log::warn);
            summary.put("timeline", plan.timeline())
                    .put("revision", plan.revision())
                    .put("base", plan.base().path());
            if (level.equals("full")) {
                replay(plan, scratch.path());
            } else {
                judge(plan, catalog, damaged);
            }
        } catch (Unrestorable | DamagedObject e) {
            faults.add(Log.describe(e));
        }
        for (String why : past) {
            log.warn("a newer full snapshot makes up for this, but earlier moments may be lost: " + why);
        }
        summary.put("sound", faults.isEmpty())
                .texts("faults", List.copyOf(faults))
                .texts("earlierFaults", List.copyOf(past))
                .print(call.out());
        if (!faults.isEmpty()) {
            throw CommandFailure.of(
                    1,
                    "verification failed: " + faults.iterator().next()
                            + (archive.health().needsBase() ? "; " + ArchiveHealth.NEW_BASE : ""));
        }
    }

    private Map<Item, String> checkObjects(Catalog catalog) throws IOException {
        Map<Item, String> damaged = new LinkedHashMap<>();
        for (Item item : catalog.items()) {
            try {
                if (!catalog.missing(item)) archive.reader().check(item);
            } catch (DamagedObject e) {
                damaged.put(item, Log.describe(e));
            }
        }
        return damaged;
    }

    /** A check that restores nothing cannot overrule a trial restore, but it can show that one would fail. */
    private void judge(Plan plan, Catalog catalog, Map<Item, String> damaged) {
        Fact.Verified verdict = catalog.verdict(plan.base());
        if (verdict != null && !verdict.passed() && verdict.revision() <= plan.revision()) {
            faults.add(verdict.failure());
        }
        plan.items().stream()
                .map(damaged::get)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(why -> {
                    faults.add(why);
                    record(plan, why);
                });
    }

    private void replay(Plan plan, Path scratch) throws IOException {
        Verification.Result verdict =
                new Verification(archive, scratch, log::info).replay(plan, PlanReplayer.Mode.PINNED, log::warn);
        if (!verdict.sound()) faults.add(verdict.failure());
        summary.put("hashCompared", verdict.hashCompared());
        if (verdict.hashCompared()) summary.put("hashRevision", verdict.hashRevision());
        record(plan, verdict.failure());
    }

    private void record(Plan plan, String failure) {
        // The history inside a base may be compacted although the base is sound, and says little of the rest.
        if (plan.rewinds()) return;
        try {
            archive.verified(plan, failure);
        } catch (IOException e) {
            log.warn("the result is not recorded in the store: " + Log.describe(e));
        }
    }
}
