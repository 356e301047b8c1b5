package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
