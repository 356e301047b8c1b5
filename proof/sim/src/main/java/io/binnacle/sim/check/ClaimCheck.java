package io.binnacle.sim.check;

import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.sim.client.Claim;
import io.binnacle.sim.client.LeaseFact;
import io.binnacle.sim.world.Violation;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Checks that only one client at a time holds a lock or leads an election. Each claim must end before the next client
 * learns of its own, either because it was released or because its lease may have expired. Any client notified that it
 * holds the lock or leads must have had the oldest key.
 */
public final class ClaimCheck {

    private static final String NAME = "claims";

    private ClaimCheck() {}

    /** Checks all claims; {@code driftMax} is the fraction by which a clock may run fast. */
    public static void check(KvHistory history, List<Claim> claims, List<LeaseFact> leases, double driftMax) {
        Map<Long, Long> leasesEnd = new HashMap<>();
        for (LeaseFact fact : leases) {
            if (!(fact instanceof LeaseFact.Promised promised)) continue;
            long until = promised.nanos() + (long) (promised.ttlSeconds() * 1e9 * (1 - driftMax));
            leasesEnd.merge(promised.lease(), until, Math::max);
        }
        claims.stream()
                .collect(Collectors.groupingBy(Claim::name))
                .values()
                .forEach(each -> oneAtATime(each, leasesEnd));
        for (Claim claim : claims) {
            if (!wasOldest(history, claim)) throw new Violation(NAME, "its key was not the oldest: " + claim);
        }
    }

    private static void oneAtATime(List<Claim> claims, Map<Long, Long> leasesEnd) {
        claims.sort(Comparator.comparingLong(Claim::fromNanos));
        Claim before = null;
        long untilNanos = 0;
        for (Claim claim : claims) {
            long end = Math.min(claim.untilNanos(), leasesEnd.getOrDefault(claim.lease(), 0L));
            if (end <= claim.fromNanos()) continue; // the lease may have expired before the response arrived
            if (claim.fromNanos() < untilNanos) {
                long millis = (untilNanos - claim.fromNanos()) / 1_000_000;
                throw new Violation(NAME, "two holders overlap for " + millis + " ms: " + before + " and " + claim);
            }
            before = claim;
            untilNanos = end;
        }
    }

    /**
     * A lock response carries a revision at which its key was the oldest; a leader's key must have been the oldest at
     * some point.
     */
    private static boolean wasOldest(KvHistory history, Claim claim) {
        String key = KvHistory.name(claim.key());
        String prefix = key.substring(0, key.lastIndexOf('/') + 1);
        for (long revision = 2; revision <= history.revision(); revision++) {
            if ((claim.revision() != 0 && claim.revision() != revision) || history.at(key, revision) == null) continue;
            var queue = history.look(revision).subMap(prefix, prefix + "\uffff");
            KeyValue oldest = Collections.min(queue.values(), Comparator.comparingLong(KeyValue::getCreateRevision));
            if (oldest.getKey().equals(claim.key())) return true;
        }
        return false;
    }
}
