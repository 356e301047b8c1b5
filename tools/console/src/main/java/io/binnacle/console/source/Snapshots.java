package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.base.Check;
import io.binnacle.console.source.SnapshotCatalog.Findings;
import io.binnacle.console.source.SnapshotCatalog.Saved;
import io.binnacle.io.DataLayout;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Serves the past of a store from the snapshots in a tree of files. Each file is checked once, in the background, and a
 * few stay open. A snapshot of another cluster, or from before a restore, is left out, since its revisions mean
 * something else in the store. Thread-safe.
 */
public final class Snapshots implements History {
    /** An open snapshot may keep an unpacked copy on the disk, so only the last few that were used stay open. */
    private static final int OPEN_MAX = 3;
    /** A file that has changed is left alone until it has rested for this long. */
    private static final Duration REST = Duration.ofSeconds(2);

    private final @Nullable FileTree tree;
    private final Path scratch;
    private final ChangeClassifier changes;
    private final Log log;
    private final Jobs<FileStore> open;
    private final Jobs<SnapshotCatalog> catalogs = new Jobs<>(1, _ -> {});
    private final Jobs<Long> searches = new Jobs<>(OPEN_MAX, _ -> {});
    private final Map<TreeEntry, Findings> inspected = new ConcurrentHashMap<>();
    private final Map<String, TreeEntry> listed = new ConcurrentHashMap<>();
    private volatile SnapshotCatalog known = SnapshotCatalog.EMPTY;

    /** Without a tree there are no snapshots. */
    Snapshots(@Nullable FileTree tree, Path scratch, Decoder decoder, Log log) {
        this.tree = tree;
        this.scratch = scratch;
        this.log = log;
        changes = new ChangeClassifier(decoder);
        open = FileStore.cache(OPEN_MAX, log);
    }

    /** What the last finished look has found. */
    public SnapshotCatalog known() {
        return known;
    }

    /** Looks for new files, and compares all with the store and with the revisions that the backups hold. */
    void look(Store store, Supplier<List<Span>> backedUp, long nanos) throws IOException {
        if (tree == null) return;
        List<TreeEntry> entries = list();
        SnapshotCatalog all = catalogs.await(
                entries,
                "Checking the snapshots",
                nanos,
                told -> inspect(entries, told).comparedWith(store));
        known = all.doubts().isEmpty() ? all : all.withoutRivals(backedUp.get());
    }

    /** Makes the next look compare again, since the store's history may be another. */
    void forget() {
        catalogs.clear();
    }

    /** Opens the snapshot with the highest revision, with a warning if it is in doubt. Checks all files first. */
    SnapshotFile openNewest() throws IOException {
        SnapshotCatalog all = inspect(list(), new ProgressMeter("")).doubtingOvertaken(Long.MAX_VALUE);
        if (all.saved().isEmpty()) {
            String why = all.faults().isEmpty()
                    ? ": it has no file of etcdctl snapshot save, and no " + DataLayout.DATABASE
                    : some(all.faults().stream());
            throw Problem.missing(
                    "there is no usable snapshot in " + Check.present(tree).place() + why);
        }
        known = all;
        Saved highest = Check.present(holding(all.saved().getLast().last()));
        if (all.doubts().containsKey(highest)) log.warn(all.doubts().get(highest));
        all.saved().reversed().stream()
                .filter(one -> !one.equals(highest) && Collections.disjoint(one.members(), highest.members()))
                .findFirst()
                .ifPresent(stranger -> log.warn(highest.name() + " is shown, but shares no member with "
                        + stranger.name() + ": if they are of two clusters, name the folder or file that you mean"));
        SnapshotFile file = SnapshotFile.open(highest.entry(), scratch, new ProgressMeter(""));
        try {
            known = all.comparedWith(file.store());
            return file;
        } catch (IOException unreadable) {
            file.store().close();
            throw unreadable;
        }
    }

    private List<TreeEntry> list() throws IOException {
        List<TreeEntry> entries = Check.present(tree).list();
        listed.keySet().retainAll(entries.stream().map(TreeEntry::path).collect(Collectors.toSet()));
        entries.removeIf(this::isBeingWritten);
        entries.forEach(entry -> listed.put(entry.path(), entry));
        return entries;
    }

    /** Each new size would begin the check of the folder again, and so hold up the other snapshots. */
    private boolean isBeingWritten(TreeEntry entry) {
        return !listed.getOrDefault(entry.path(), entry).equals(entry)
                && Duration.between(entry.modified(), Instant.now()).abs().compareTo(REST) < 0;
    }

    private SnapshotCatalog inspect(List<TreeEntry> entries, ProgressMeter told) throws Problem {
        FileTree given = Check.present(tree);
        inspected.keySet().retainAll(Set.copyOf(entries));
        List<Findings> all = new ArrayList<>();
        int count = 0;
        for (TreeEntry entry : entries) {
            told.set(all.size(), entries.size());
            Findings found = inspected.get(entry);
            if (found == null) found = new Inspection(given, scratch, changes, told.part()).run(entry);
            if (found.unread().isEmpty()) inspected.put(entry, found); // a lock or a full disk may pass
            if (found.saved().isEmpty() && hasUnpackedCopy(entry)) found = new Findings(List.of(), List.of(), 1);
            all.add(found);
            count += found.saved().size() + found.unread().size();
            if (count > SnapshotCatalog.COUNT_MAX)
                throw Problem.invalid(given.place() + " has over " + SnapshotCatalog.COUNT_MAX
                        + " snapshots: name a folder or a file in it");
        }
        return SnapshotCatalog.of(all);
    }

    /** Whether night.db is usable and no older than night.db.xz, as after "xz -dk". It is checked first. */
    private boolean hasUnpackedCopy(TreeEntry packed) {
        TreeEntry copy = listed.get(packed.path().replaceFirst("\\.\\w+$", ""));
        Findings found = copy == null ? null : inspected.get(copy);
        return copy != null
                && found != null
                && !found.saved().isEmpty()
                && copy.modified().getEpochSecond() >= packed.modified().getEpochSecond();
    }

    /** The earliest snapshot that holds a revision, or null. */
    public @Nullable Saved holding(long revision) {
        return known.saved().stream()
                .filter(one -> one.span().contains(revision))
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<Span> spans() {
        return known.saved().stream().map(Saved::span).toList();
    }

    @Override
    public @Nullable Instant time(long revision) {
        Saved saved = holding(revision);
        return saved != null && saved.last() == revision ? saved.time() : null;
    }

    @Override
    public long revisionAt(Instant time) {
        return known.saved().stream()
                .filter(one -> !one.time().isAfter(time))
                .max(Comparator.comparing(Saved::time).thenComparingLong(Saved::last))
                .map(Saved::last)
                .orElse(0L);
    }

    /** Why the snapshot that ends at a revision may not be the newest; empty if nothing says so. */
    public String newerUnread(long revision) {
        Saved used = holding(revision);
        return known.unread().stream()
                .filter(one -> used != null && one.mayFollow(used))
                .findFirst()
                .map(one ->
                        one.name() + " cannot be read, and may be newer: to use the older state, give --at=" + revision)
                .orElse("");
    }

    /** What to do about a revision that nothing holds. */
    String advice(long revision) {
        if (tree == null) return "for earlier ones, give --snapshot or name the store of backups";
        Stream<String> nearest = known.saved().stream()
                .sorted(Comparator.comparingLong(one -> Math.abs(one.last() - revision)))
                .map(one -> one.name() + " ends at " + one.last());
        return "no snapshot holds it" + some(nearest) + some(known.faults().stream());
    }

    private static String some(Stream<String> remarks) {
        return remarks.limit(SnapshotCatalog.NAMED_MAX)
                .map(remark -> "; " + remark)
                .collect(Collectors.joining());
    }

    @Override
    public @Nullable Store storeAt(long revision) throws IOException {
        Saved saved = holding(revision);
        return saved == null ? null : store(saved);
    }

    private FileStore store(Saved saved) throws IOException {
        IOFunction<ProgressMeter, FileStore> opening =
                told -> SnapshotFile.open(saved.entry(), scratch, told).store();
        return open.await(saved, "Opening " + saved.name(), Source.WAIT_NANOS, opening);
    }

    /** The last revision up to a limit at which a snapshot ends with an unmarked key of the range, or 0. */
    public long newestWith(KeyRange range, long revisionMax) throws IOException {
        List<Saved> all =
                known.saved().stream().filter(one -> one.last() <= revisionMax).toList();
        return searches.await(List.of(range, all), "Searching the snapshots", Source.WAIT_NANOS, told -> {
            for (Saved one : all.reversed()) {
                told.set(all.size() - all.indexOf(one), all.size());
                try (OrderedPairs pairs = Preparing.await(() -> store(one)).pairs(one.last(), range, _ -> true)) {
                    for (KeyValue pair; (pair = pairs.next()) != null; ) {
                        if (!ObjectMeta.isTerminating(pair.value())) return one.last();
                    }
                }
            }
            return 0L;
        });
    }

    @Override
    public void close() {
        searches.close();
        catalogs.close();
        open.close();
    }
}
