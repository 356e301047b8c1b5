package io.binnacle.archive;

import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.RestorePlanner;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Verdict;
import io.binnacle.base.FileFault;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the newest state can be restored now from one store, as far as its journal, a listing and the end of its
 * base tell.
 *
 * @param plan the objects that restore it; null if none do
 * @param faults what stands in the way or puts it in doubt
 * @param notes the damage that a newer, verified base has made harmless to the newest state
 * @param limits what keeps pruning from freeing space
 */
public record ArchiveHealth(@Nullable Plan plan, List<Fault> faults, List<String> notes, List<String> limits) {

    /** The remedy for all that is wrong with stored objects. */
    public static final String NEW_BASE = "take a new full snapshot: etcdbrctl snapshot --once --full";

    /** What is wrong. */
    public enum Kind {
        EMPTY,
        /** No base and deltas lead to the newest revision. */
        CHAIN,
        /** The store lists the base, but does not serve it now. */
        UNREADABLE,
        /** Objects or records are missing or visibly damaged. */
        DAMAGE,
        /** The last test of the newest tested base failed. */
        VERDICT,
        /** The newest state may be of the wrong cluster. */
        STRANGER,
        /** The keys given do not open the newest state. */
        KEY
    }

    /** One thing that is wrong, and what to do about it. */
    public record Fault(Kind kind, String what, String remedy) {
        @Override
        public String toString() {
            return what + "; " + remedy;
        }
    }

    public boolean restorable() {
        return faults.isEmpty();
    }

    /** Whether a new, verified base would cure a fault. */
    public boolean needsBase() {
        return faults.stream().anyMatch(fault -> fault.kind != Kind.STRANGER && fault.kind != Kind.KEY);
    }

    public boolean has(Kind kind) {
        return faults.stream().anyMatch(fault -> fault.kind == kind);
    }

    static ArchiveHealth of(Archive archive, Catalog catalog) throws IOException {
        List<Fault> faults = new ArrayList<>();
        Timeline current = catalog.current();
        Plan plan = null;
        if (current == null) {
            faults.add(new Fault(
                    Kind.EMPTY,
                    "there is no backup in " + archive.location(),
                    "check the store's flags, or take one: etcdbrctl snapshot --once"));
        } else {
            try {
                plan = new RestorePlanner(
                                catalog,
                                archive.location(),
                                item -> !catalog.missing(item),
                                archive.reader()::openDelta)
                        .plan(new Target.Latest(), current.id());
                checkReadable(archive, plan.base(), faults);
                checkKeys(plan, archive.keys(), faults);
            } catch (Unrestorable broken) {
                faults.add(new Fault(Kind.CHAIN, String.valueOf(broken.getMessage()), NEW_BASE));
            }
            Fact.Verified verdict = catalog.newestVerdict(current);
            if (verdict != null && !verdict.passed()) {
                String what = "revision " + verdict.revision() + " failed its verification: " + verdict.failure();
                faults.add(new Fault(Kind.VERDICT, what, verdict.disputed() ? Verdict.Disputed.REMEDY : NEW_BASE));
            }
        }
        List<String> damage = catalog.acuteProblems();
        if (!damage.isEmpty()) faults.add(new Fault(Kind.DAMAGE, String.join("; ", damage), NEW_BASE));
        Ambiguity ambiguity = catalog.ambiguity();
        if (ambiguity != null) faults.add(new Fault(Kind.STRANGER, ambiguity.what(), ambiguity.remedy()));
        return new ArchiveHealth(plan, List.copyOf(faults), catalog.pastProblems(), limits(archive, catalog));
    }

    private static List<String> limits(Archive archive, Catalog catalog) throws IOException {
        List<String> limits = new ArrayList<>(archive.store().limits());
        int left = catalog.lineBranches().stream()
                .flatMap(branch -> branch.facts(Fact.Pruned.class).stream())
                .mapToInt(batch -> batch.names().size())
                .sum();
        if (left > 0) limits.add("pruned objects that the store has yet to delete: " + left);
        return List.copyOf(limits);
    }

    /** A listing also shows what lies in an archive tier, or under a key of the store that has been disabled. */
    private static void checkReadable(Archive archive, Item base, List<Fault> faults) throws IOException {
        try {
            if (Upload.exists(archive.store(), base)) return;
            faults.add(new Fault(Kind.UNREADABLE, "the store does not return all of " + base.path(), NEW_BASE));
        } catch (IOException failed) {
            if (Thread.currentThread().isInterrupted()) throw failed;
            String what = failed instanceof FileSystemException fault && fault.getFile() != null
                    ? "cannot read " + base.path() + ": " + FileFault.reason(fault)
                    : String.valueOf(failed.getMessage());
            faults.add(new Fault(Kind.UNREADABLE, what, "mend that, or " + NEW_BASE));
        }
    }

    /** Without any key there is nothing to check, so that a monitor need not be trusted with the keys. */
    private static void checkKeys(Plan plan, Keyring keys, List<Fault> faults) {
        List<String> absent = plan.items().stream()
                .map(Item::keyId)
                .filter(id -> !id.isEmpty() && !keys.isEmpty() && !keys.has(id))
                .distinct()
                .toList();
        if (absent.isEmpty()) return;
        faults.add(new Fault(
                Kind.KEY,
                "keys needed but not given: " + String.join(", ", absent),
                "add them to the key file; if they are lost, run etcdbrctl accept --other-key and " + NEW_BASE));
    }
}
