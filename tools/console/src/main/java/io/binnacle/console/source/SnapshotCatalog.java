package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The verdict on each file in a tree of snapshots. Immutable.
 *
 * @param saved the usable ones, by their last revision
 * @param faults why each other snapshot is left out, beginning with the unread ones
 * @param doubts why a usable one may be of another history
 * @param unread those that cannot be read, newest first
 * @param others how many files are no snapshots
 */
public record SnapshotCatalog(
        List<Saved> saved, List<String> faults, Map<Saved, String> doubts, List<Unread> unread, int others) {
    static final SnapshotCatalog EMPTY = of(List.of());
    /** Each snapshot is read whole to be checked, so a tree with more is refused rather than worked through. */
    static final int COUNT_MAX = 1_000;
    /** A message names only this many files, so that it stays readable for a folder of hundreds. */
    static final int NAMED_MAX = 3;

    /**
     * A usable snapshot and the revisions that it holds.
     *
     * @param time by Kubernetes' last renewal of a lease, or else the file's date
     * @param latest the key that was changed last. It and its fingerprint tell another history apart
     */
    public record Saved(
            TreeEntry entry,
            String name,
            long first,
            long last,
            Instant time,
            SnapshotHash hash,
            Set<Long> members,
            Bytes latest,
            int fingerprint) {
        Span span() {
            return new Span(first, last, Origin.SNAPSHOT);
        }
    }

    /** A file that is or may hold a snapshot, but cannot be read. Its revision is at most this; 0 if unknown. */
    public record Unread(String name, Instant modified, long revision, String reason) {
        /** etcdctl's file has this ending until it is whole. */
        static final String UNFINISHED = ".part";

        /** Copying changes dates, so the revision counts where it is known. */
        boolean mayFollow(Saved other) {
            if (name.endsWith(UNFINISHED)) return false;
            return revision > 0
                    ? revision > other.last()
                    : !modified.isBefore(other.entry().modified());
        }
    }

    /** What a file holds. {@code others} counts the files that are no snapshots. */
    record Findings(List<Saved> saved, List<Unread> unread, int others) {}

    /** Of two snapshots of one revision, that with a checksum comes first, and so is used. */
    static SnapshotCatalog of(List<Findings> files) {
        List<Saved> saved = files.stream()
                .flatMap(file -> file.saved().stream())
                .sorted(Comparator.comparingLong(Saved::last).thenComparing(Saved::hash))
                .toList();
        List<Unread> unread = files.stream()
                .flatMap(file -> file.unread().stream())
                .sorted(Comparator.comparing((Unread one) -> !saved.isEmpty() && one.mayFollow(saved.getLast()))
                        .thenComparing(Unread::modified)
                        .thenComparing(Unread::name)
                        .reversed())
                .toList();
        List<String> faults = unread.stream()
                .map(one -> one.name + " is left out: " + one.reason)
                .toList();
        return new SnapshotCatalog(
                saved,
                faults,
                Map.of(),
                unread,
                files.stream().mapToInt(Findings::others).sum());
    }

    /** Leaves out the snapshots whose revisions mean something else in a store, and doubts those that may. */
    SnapshotCatalog comparedWith(Store store) throws IOException {
        long first = store.oldest();
        long last = store.newest();
        Set<Long> members = store.memberIds();
        List<Saved> usable = new ArrayList<>();
        List<String> reasons = new ArrayList<>(faults);
        for (Saved one : saved) {
            if (!lacksLastingMember(one, usable, members) && precedes(one, store, first, last)) {
                usable.add(one);
            } else {
                reasons.add(one.name()
                        + " is of another cluster, or from before a restore: open it alone, and export from it");
            }
        }
        return new SnapshotCatalog(usable, reasons, Map.of(), unread, others)
                .doubtingStrangers(members)
                .doubtingOvertaken(store instanceof ClusterStore ? first : Long.MAX_VALUE);
    }

    /** A member that an earlier snapshot has, and the store still has, is in every snapshot between them. */
    private static boolean lacksLastingMember(Saved one, List<Saved> earlier, Set<Long> members) {
        return Collections.disjoint(one.members(), members)
                && earlier.stream()
                        .anyMatch(own -> own.last() < one.last() && !Collections.disjoint(own.members(), members));
    }

    /** Where both hold a revision, they must agree on what it did. */
    private static boolean precedes(Saved one, Store store, long first, long last) throws IOException {
        if (one.last() < first) return true;
        return one.last() <= last
                && one.fingerprint() == fingerprint(store, one.latest(), one.last())
                && (one.latest().isEmpty()
                        || one.fingerprint() != 0
                        || one.last() == first
                        || fingerprint(store, one.latest(), one.last() - 1) != 0);
    }

    /** 0 for a key that does not exist. */
    static int fingerprint(Store store, Bytes key, long revision) throws IOException {
        KeyValue pair = key.isEmpty() ? null : store.get(key, revision, 0);
        return pair == null ? 0 : pair.encoded().hashCode();
    }

    /** A snapshot does not have its cluster's id, but it has those of the members. */
    private SnapshotCatalog doubtingStrangers(Set<Long> members) {
        Map<Saved, String> all = new LinkedHashMap<>(doubts);
        for (Saved one : saved) {
            if (!members.isEmpty() && Collections.disjoint(one.members(), members))
                all.put(one, one.name() + " has none of this cluster's members, so it may be of another cluster");
        }
        return new SnapshotCatalog(saved, faults, all, unread, others);
    }

    /** A restore takes the revision back. The store itself vouches for the snapshots from {@code vouched} on. */
    SnapshotCatalog doubtingOvertaken(long vouched) {
        Map<Saved, String> all = new LinkedHashMap<>(doubts);
        Saved latest = null;
        for (Saved one : saved) {
            if (doubts.containsKey(one)) continue;
            if (latest == null || !latest.time().isAfter(one.time())) {
                latest = one;
            } else if (latest.last() < one.last() && one.last() < vouched) {
                all.put(
                        one,
                        one.name() + " may be from before a restore, as " + latest.name()
                                + " has a lower revision and a later date: name the file that you mean");
            }
        }
        return new SnapshotCatalog(saved, faults, all, unread, others);
    }

    /** A revision must mean one thing. So a doubtful snapshot is left out where a trusted past has its revisions. */
    SnapshotCatalog withoutRivals(List<Span> backedUp) {
        List<Saved> usable = new ArrayList<>(saved);
        List<String> reasons = new ArrayList<>(faults);
        Map<Saved, String> rest = new LinkedHashMap<>(doubts);
        List<Saved> trusted =
                saved.stream().filter(one -> !doubts.containsKey(one)).toList();
        for (Saved one : doubts.keySet()) {
            boolean inBackups =
                    backedUp.stream().anyMatch(span -> span.first() <= one.last() && one.first() <= span.last());
            if (!inBackups && trusted.stream().noneMatch(other -> other.span().contains(one.last()))) continue;
            usable.remove(one);
            rest.remove(one);
            reasons.add(one.name() + " is left out: it may be of another history, and its revisions are also in "
                    + (inBackups ? "the backups" : "another snapshot") + ". To use it, give it alone");
        }
        return new SnapshotCatalog(usable, reasons, rest, unread, others);
    }

    /** The first few faults, how many more there are, and how many files are no snapshots. */
    public List<String> someFaults() {
        Stream<String> rest = others > 0 ? Stream.of("Files that are no snapshots: " + others) : Stream.empty();
        return Stream.concat(few(faults, "More files are left out: "), rest).toList();
    }

    /** The first few faults and doubts, and how many more there are. */
    public List<String> remarks() {
        return Stream.concat(
                        someFaults().stream(),
                        few(List.copyOf(doubts.values()), "More snapshots may be of another history: "))
                .toList();
    }

    private static Stream<String> few(List<String> remarks, String more) {
        int rest = remarks.size() - NAMED_MAX;
        return Stream.concat(remarks.stream().limit(NAMED_MAX), rest > 0 ? Stream.of(more + rest) : Stream.empty());
    }
}
