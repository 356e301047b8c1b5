package io.binnacle.archive;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.PruneSelection;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Journal;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.archive.journal.Parallel;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Deletes what the archive's retention no longer needs. Not thread-safe.
 *
 * <ol>
 *   <li>Trim the journal records that checkpoints have replaced.
 *   <li>Select the expired objects from a new catalog.
 *   <li>Record them as pruned. If a pin or a change of the rules reached the journal first, select again.
 *   <li>Delete them, and record which are left for the next pass.
 * </ol>
 */
public final class Pruner {

    /**
     * The outcome of one pass.
     *
     * @param deleted the bases and deltas that left the archive
     * @param bytes their stored size
     * @param locked the objects, of this pass or earlier ones, that wait for the store to release them
     * @param chunks the number of upload chunks deleted
     * @param kept the remaining bases, each with the reason
     * @param retention the rules that were applied
     * @param notes what the operator should know; a pruner tells each only once
     * @param failures why objects could not be deleted; a later pass tries again
     */
    public record Result(
            List<ObjectName> deleted,
            long bytes,
            List<ObjectName> locked,
            int chunks,
            Map<Item, String> kept,
            Retention retention,
            List<String> notes,
            List<String> failures) {}

    /** The settings that a pass goes by, what they select, and what there is to say about them. */
    private record Decision(
            Catalog catalog,
            BranchSettings settings,
            Retention retention,
            PruneSelection selection,
            List<String> notes) {}

    /** Deletion resumes at the start of a batch after a failure or a refusal. */
    private static final int BATCH_NAMES = 256;

    private static final int REQUESTS_MAX = 8;

    /** After so many objects in a row that stay, the store is failing, or locks the younger ones too. */
    private static final int STAYING_MAX = 4;

    /** Twice what an object takes while a store is listed. */
    private static final long HEAP_BYTES_PER_OBJECT = 1500;

    private static final String SET_RETENTION = "etcdbrctl prune --set-retention";

    private final Archive archive;
    private final RetentionRequest request;
    private boolean requested;
    private List<String> reportedNotes = List.of();

    /** The request is recorded in the first pass. Later ones follow the journal, where others may change it. */
    public Pruner(Archive archive, RetentionRequest request) {
        this.archive = archive;
        this.request = request;
    }

    /** What {@link #prune} would do now. Writes nothing. */
    public Result preview() throws IOException {
        Decision decision = decide(archive.catalog(), archive.now());
        return result(
                decision, decision.notes, List.of(), decision.selection.chunks().size(), List.of());
    }

    /** Runs one pass, and finishes those that were interrupted. */
    public Result prune() throws IOException {
        Map<String, String> failures = new ConcurrentSkipListMap<>();
        // Trimming needs no new record, so it can make room for one in a full store.
        for (List<String> spare : archive.journal().spare()) delete(spare, failures);
        Decision decision = record();
        List<ObjectName> locked = new ArrayList<>();
        for (Branch branch : decision.catalog.lineBranches()) {
            locked.addAll(deletePruned(branch, failures));
            if (!branch.equals(decision.catalog.own())) removeIfEmpty(branch, failures);
        }
        int chunks = delete(decision.selection.chunks(), failures).size();
        List<String> news = decision.notes.stream()
                .filter(note -> !reportedNotes.contains(note))
                .toList();
        reportedNotes = decision.notes;
        return result(decision, news, locked, chunks, List.copyOf(failures.values()));
    }

    /**
     * Deletes the branch whose newest timeline this is, whatever the retention.
     *
     * @throws SettingsConflict unless there is one, other than the trunk and the main branch
     */
    public Result drop(long timeline, boolean preview) throws IOException {
        Catalog catalog = archive.adopt(each -> !preview && each.hasHead(timeline));
        Branch branch = catalog.tree().holderOf(timeline);
        if (branch == null
                || branch.number() == 0
                || branch.equals(catalog.tree().main())
                || (branch.head() != null && !branch.hasHead(timeline))) {
            throw new SettingsConflict("only the newest timeline of a copy can be dropped, and timeline " + timeline
                    + " in " + archive.location() + " is none; see etcdbrctl list");
        }
        List<Item> items = catalog.items().stream()
                .filter(item -> item.name().branch() == branch.number())
                .toList();
        Map<String, String> failures = new ConcurrentSkipListMap<>();
        List<ObjectName> locked = List.of();
        if (!preview) {
            // Otherwise its cluster would get this number again, and with it a ruling on what is gone.
            if (catalog.tree().get(Setting.RESERVED) == timeline) {
                archive.at(0).configure(trunk -> trunk.with(Setting.RESERVED_FOR, List.of()));
            }
            journal(branch).append(unused -> pruning(items, branch));
            locked = deletePruned(branch, failures);
            removeIfEmpty(branch, failures);
        }
        return new Result(
                items.stream().map(Item::name).toList(),
                items.stream().mapToLong(Item::storedBytes).sum(),
                locked,
                0,
                Map.of(),
                Objects.requireNonNullElse(catalog.settings().retention(), Retention.DEFAULT),
                List.of(),
                List.copyOf(failures.values()));
    }

    private Journal journal(Branch branch) throws IOException {
        return archive.at(branch.number()).journal();
    }

    /** Deletes the journal of a branch that has no object left. */
    private void removeIfEmpty(Branch branch, Map<String, String> failures) throws IOException {
        List<String> paths = archive.store().list(ObjectName.folderOf(branch.number()), "").stream()
                .map(StoredObject::name)
                .toList();
        if (paths.stream().allMatch(path -> ObjectName.parse(path) == null)) delete(paths, failures);
    }

    private Decision decide(Catalog catalog, Instant now) {
        List<String> notes = new ArrayList<>();
        BranchSettings settings = catalog.settings().inheriting(now);
        Retention recorded = settings.retention();
        Retention retention = recorded;
        if (retention == null || !requested) {
            Retention wanted = request.over(recorded == null ? Retention.DEFAULT : recorded);
            boolean mayShorten = request.caller() != RetentionRequest.Caller.ONE_OFF;
            retention = recorded == null || mayShorten ? wanted : recorded.widened(wanted);
            if (recorded != null && !retention.equals(recorded)) {
                notes.add("the flags change what " + archive.location() + " keeps from (" + recorded + ") to ("
                        + retention + ")");
            }
            if (!retention.equals(wanted)) {
                notes.add(archive.location() + " keeps more than the flags ask for (" + retention
                        + "); to keep less, give them to " + SET_RETENTION);
            }
            settings = settings.keeping(retention);
            if (request.coversInherited()) settings = settings.with(Setting.INHERITED_SECONDS, 0L);
        }
        long inherited = settings.get(Setting.INHERITED_SECONDS);
        if (inherited > 0 && catalog.current() != null) {
            notes.add("the backups in " + archive.location() + " up to " + Instant.ofEpochSecond(inherited)
                    + " all stay, since their retention was never recorded; to have them pruned, give the retention"
                    + " flags to the service or to " + SET_RETENTION);
        }
        if (!catalog.clockLead().isZero()) {
            notes.add("the writer's clock is ahead of the clock of " + archive.location()
                    + ", so ages are counted by the store's; set the one that is wrong");
        }
        if (catalog.size() > Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_OBJECT) {
            notes.add(archive.location() + " will soon hold more objects than the heap can list: keep fewer, or raise"
                    + " -Xmx in BINNACLE_JAVA_OPTS for every command on this store");
        }
        return new Decision(
                catalog,
                settings,
                retention,
                new PruneSelection(catalog, retention, inherited, now),
                List.copyOf(notes));
    }

    private Decision record() throws IOException {
        for (int attempt = 0; attempt < Archive.ATTEMPTS_MAX; attempt++) {
            Instant now = archive.now();
            Catalog catalog = archive.catalog();
            Decision decision = decide(catalog, now);
            if (catalog.current() == null) return decision;
            boolean recorded = true;
            for (Branch branch : catalog.lineBranches()) { // the own one first, since it has the rules
                List<Fact> facts =
                        new ArrayList<>(branch.equals(catalog.own()) ? decision.settings.facts() : List.of());
                facts.addAll(pruning(decision.selection.expired(), branch));
                for (Fact.Pinned pin : branch.facts(Fact.Pinned.class)) {
                    if (!pin.expires().isAfter(now.minus(catalog.clockLead()))) facts.add(pin.released());
                }
                recorded = recorded
                        && (facts.isEmpty()
                                || journal(branch).append(ledger -> branch.holdsFor(ledger) ? facts : null));
            }
            if (recorded) {
                requested = true;
                return decision;
            }
        }
        throw archive.journal().busy();
    }

    private static List<Fact> pruning(List<Item> items, Branch branch) {
        List<ObjectName> names = items.stream()
                .map(Item::name)
                .filter(name -> name.branch() == branch.number())
                .sorted(Comparator.comparingLong(ObjectName::seconds))
                .toList();
        List<Fact> facts = new ArrayList<>();
        for (int from = 0; from < names.size(); from += BATCH_NAMES) {
            facts.add(Fact.Pruned.of(names.subList(from, Math.min(names.size(), from + BATCH_NAMES))));
        }
        return facts;
    }

    /** Returns the objects that are left, unless they failed. */
    private List<ObjectName> deletePruned(Branch branch, Map<String, String> failures) throws IOException {
        Journal journal = journal(branch);
        List<Fact> done = Collections.synchronizedList(new ArrayList<>());
        Parallel.each(journal.known(Ledger::pruned), REQUESTS_MAX, batch -> {
            Set<String> gone =
                    delete(batch.names().stream().map(ObjectName::path).toList(), failures);
            List<ObjectName> left = batch.names().stream()
                    .filter(name -> !gone.contains(name.path()))
                    .toList();
            if (!gone.isEmpty()) done.add(new Fact.Pruned(batch.id(), left));
        });
        if (!done.isEmpty()) journal.append(unused -> done);
        return journal.known(Ledger::pruned).stream()
                .flatMap(batch -> batch.names().stream())
                .filter(name -> !failures.containsKey(name.path()))
                .toList();
    }

    /** Returns the paths that are gone. */
    private Set<String> delete(List<String> paths, Map<String, String> failures) throws IOException {
        Set<String> gone = new HashSet<>();
        int staying = 0;
        for (String path : paths) {
            try {
                if (archive.store().delete(path)) gone.add(path);
            } catch (IOException failed) {
                if (Thread.currentThread().isInterrupted()) throw failed;
                failures.put(path, "cannot delete " + path + ": " + failed.getMessage());
            }
            staying = gone.contains(path) ? 0 : staying + 1;
            if (staying == STAYING_MAX) break;
        }
        return gone;
    }

    private static Result result(
            Decision decision, List<String> notes, List<ObjectName> locked, int chunks, List<String> failures) {
        List<Item> expired = decision.selection.expired();
        return new Result(
                expired.stream().map(Item::name).toList(),
                expired.stream().mapToLong(Item::storedBytes).sum(),
                locked,
                chunks,
                decision.selection.kept(),
                decision.retention,
                notes,
                failures);
    }
}
