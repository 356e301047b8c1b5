package io.binnacle.etcdbrctl.initialize;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Bytes;
import io.binnacle.restore.Database;
import io.binnacle.restore.MalformedDatabase;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The newest timeline of a member's backups, and what it shows about the cluster that it came from.
 *
 * @param tempDirectory where a base can be unpacked
 */
record LatestBackup(Archive archive, Catalog catalog, Timeline timeline, Path tempDirectory) {

    private interface BaseQuery<T> {
        T ask(Database base) throws IOException;
    }

    /** Null if the archive holds no backup. */
    static @Nullable LatestBackup of(Archive archive, Path tempDirectory) throws IOException {
        Catalog catalog = archive.catalog();
        Timeline timeline = catalog.current();
        return timeline == null ? null : new LatestBackup(archive, catalog, timeline, tempDirectory);
    }

    /** The revision that a sole member must have. A restore of the past lowers it on purpose. */
    long revision() {
        return restoresSince().stream().mapToLong(Fact.Restored::newRevision).reduce(timeline.last(), Math::min);
    }

    /** The restores after the last backup. */
    List<Fact.Restored> restoresSince() {
        Instant lastWritten = timeline.time();
        return catalog.restores().stream()
                .filter(restore -> !restore.time().isBefore(lastWritten))
                .toList();
    }

    /** Whether the cluster was restored after the last backup, and so has none of its own yet. */
    boolean awaits(long cluster) {
        return restoresSince().stream().anyMatch(restore -> restore.clusterId() == cluster);
    }

    /** 0 if unknown. */
    long clusterId() {
        return catalog.settings().clusterId();
    }

    /** Whether the cluster is known to be another than the one that was backed up. */
    boolean isOfAnother(long cluster) {
        return cluster != 0 && clusterId() != 0 && cluster != clusterId();
    }

    /** How many members the journal says that the cluster had; 0 if unknown. */
    int recordedMembers() {
        return catalog.settings().get(Setting.MEMBERS).intValue();
    }

    /** The recorded number of members, or else the number in the newest readable base; 0 if unknown. */
    int members() throws IOException {
        if (recordedMembers() > 0) return recordedMembers();
        return ask(timeline.bases().reversed(), base -> base.memberIds().size()).orElse(0);
    }

    /**
     * Whether the timeline provably continues a database, because it holds the database's last change. The cluster id
     * is no proof, since a restore or an empty start with the same flags keeps it. Nor is a change from before the
     * timeline began, since the parent timeline has that too.
     */
    boolean continues(Database files) throws IOException {
        long shared = timeline.id() > 1 && !timeline.bases().isEmpty()
                ? timeline.bases().getFirst().last()
                : 0;
        long end = files.lastChange(Long.MAX_VALUE, _ -> true);
        if (end <= shared) return false;
        Optional<Item> delta = timeline.deltas().stream()
                .filter(item -> item.first() <= end && end <= item.last() && !catalog.missing(item))
                .findFirst();
        if (delta.isPresent()) return holds(delta.get(), lastOf(files, end));
        List<Item> later =
                timeline.bases().stream().filter(base -> base.last() >= end).toList();
        return ask(later, base -> {
                    long surviving = base.lastChange(end, _ -> true); // compaction may have removed later ones
                    return surviving > shared && holds(files, surviving, lastOf(base, surviving));
                })
                .orElse(false);
    }

    /** Recognizes the last change of a revision. */
    private static Predicate<KeyValue> lastOf(Database database, long revision) throws IOException {
        var last = new AtomicReference<>(Bytes.EMPTY);
        database.changes(revision, (_, pair) -> last.set(pair.encoded()));
        return pair -> pair.modRevision() == revision && pair.encoded().equals(last.get());
    }

    private boolean holds(Item delta, Predicate<KeyValue> wanted) throws IOException {
        try (DeltaReader reader = archive.reader().openDelta(delta)) {
            for (Change change; (change = reader.next()) != null; ) {
                if (wanted.test(change.pair())) return true;
            }
            return false;
        }
    }

    private static boolean holds(Database database, long revision, Predicate<KeyValue> wanted) throws IOException {
        var found = new AtomicBoolean();
        database.changes(revision, (_, pair) -> found.compareAndSet(false, wanted.test(pair)));
        return found.get();
    }

    /** Asks the first of the bases that is not damaged. */
    private <T> Optional<T> ask(List<Item> bases, BaseQuery<T> query) throws IOException {
        for (Item base : bases) {
            try (Scratch scratch = Scratch.in(tempDirectory)) {
                Path file = scratch.path().resolve("base.db");
                archive.reader().readBase(base, file, false, _ -> {});
                try (Database database = Database.open(file)) {
                    return Optional.of(query.ask(database));
                }
            } catch (DamagedObject | MalformedDatabase damaged) {
                // A restore passes over it too, and says so.
            }
        }
        return Optional.empty();
    }
}
