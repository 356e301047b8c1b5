package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.LiveHash;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What to read in order to restore a target.
 *
 * @param timeline the history that the target lies in
 * @param base where to start; one of etcd-backup-restore may hold more revisions than its name says
 * @param deltas in order; they may overlap the base and each other, and go beyond the target
 * @param revision the target
 * @param time roughly when the cluster was at that revision
 * @param leases the leases at the target
 * @param compactRevision the last compaction known at the target, or 0
 * @param hashes the live cluster's hashes from the base to the target
 * @param warnings what the operator should know
 */
public record Plan(
        long timeline,
        Item base,
        List<Item> deltas,
        long revision,
        Instant time,
        Leases leases,
        long compactRevision,
        List<LiveHash> hashes,
        List<String> warnings) {

    /** This plan with one more warning. */
    public Plan withWarning(String warning) {
        List<String> all = Stream.concat(warnings.stream(), Stream.of(warning)).toList();
        return new Plan(timeline, base, deltas, revision, time, leases, compactRevision, hashes, all);
    }

    /** The base and the deltas. */
    public List<Item> items() {
        return Stream.concat(Stream.of(base), deltas.stream()).toList();
    }

    /** The bytes to download. */
    public long storedBytes() {
        return items().stream().mapToLong(Item::storedBytes).sum();
    }

    /** Whether the target is history inside a later base, where a compaction may have removed it. */
    public boolean rewinds() {
        return base.last() > revision;
    }
}
