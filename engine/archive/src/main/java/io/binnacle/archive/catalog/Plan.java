package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.LiveHash;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    /**
     * How the leases at a target differ from those in its base. Leases are listed once a period, so a restore must also
     * keep every lease that a key is still attached to.
     *
     * @param granted the TTL in seconds of each lease to add
     * @param ended the leases to remove
     * @param complete whether all of the base's leases that are not in {@code granted} have ended
     * @param ttls the TTLs of all leases seen on the way, and just after the target
     */
    public record Leases(Map<Long, Long> granted, Set<Long> ended, boolean complete, Map<Long, Long> ttls) {

        static Leases of(List<Fact.Seen> upToTarget, List<Fact.Seen> later) {
            Map<Long, Long> granted = new HashMap<>();
            Set<Long> ended = new HashSet<>();
            Map<Long, Long> ttls = new HashMap<>();
            boolean complete = false;
            for (Fact.Seen seen : later.reversed()) ttls.putAll(seen.granted());
            for (Fact.Seen seen : upToTarget) {
                if (seen.allLeases()) granted.clear();
                complete |= seen.allLeases();
                ttls.putAll(seen.granted());
                granted.putAll(seen.granted());
                seen.granted().keySet().forEach(ended::remove);
                seen.ended().forEach(granted::remove);
                ended.addAll(seen.ended());
            }
            return new Leases(granted, ended, complete, ttls);
        }
    }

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
