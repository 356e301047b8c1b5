package io.binnacle.sim.check;

import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.sim.client.ClaimLog;
import io.binnacle.sim.client.ClaimLog.Claim;
import io.binnacle.sim.client.LeaseLog;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that only one client at a time holds a lock or leads an election. Each claim must end before the next client
 * learns of its own, either because it was released or because its lease may have expired. Any client notified that it
 * holds the lock or leads must have had the oldest key.
 */
public final class ClaimCheck {

    private static final String NAME = "claims";

    private ClaimCheck() {}

    /** Checks all claims; {@code driftMax} is the fraction by which a clock may run fast. */
    public static void check(KvHistory history, ClaimLog log, LeaseLog leases, double driftMax) {
        Map<Long, Long> leasesEnd = new HashMap<>();
        for (LeaseLog.Fact fact : leases.facts()) {
            if (!(fact instanceof LeaseLog.Promised promised)) continue;
            long until = promised.nanos() + (long) (promised.ttlSeconds() * 1e9 * (1 - driftMax));
            leasesEnd.merge(promised.lease(), until, Math::max);
        }
        Map<String, List<Claim>> byName = new HashMap<>();
        for (Claim claim : log.claims()) {
            byName.computeIfAbsent(claim.name(), _ -> new ArrayList<>()).add(claim);
        }
        byName.values().forEach(claims -> oneAtATime(claims, leasesEnd));
        oldest(history, log.claims());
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
    private static void oldest(KvHistory history, List<Claim> claims) {
        Map<String, Map<String, Long>> queues = new HashMap<>();
        Set<String> everFirst = new HashSet<>();
        Map<String, Set<Long>> firstAt = new HashMap<>();
        for (Claim claim : claims) {
            queues.put(queueOf(claim.key().toStringUtf8()), new HashMap<>());
            if (claim.revision() > 0) firstAt.computeIfAbsent(claim.key().toStringUtf8(), _ -> new HashSet<>());
        }
        for (long revision = 2; revision <= history.revision(); revision++) {
            for (Event event : history.changes(revision)) {
                KeyValue pair = event.getKv();
                String key = pair.getKey().toStringUtf8();
                Map<String, Long> queue = queues.get(queueOf(key));
                if (queue == null) continue;
                if (event.getType() == Event.EventType.DELETE) {
                    queue.remove(key);
                } else {
                    queue.put(key, pair.getCreateRevision());
                }
            }
            for (Map<String, Long> queue : queues.values()) {
                String first = first(queue);
                if (first == null) continue;
                everFirst.add(first);
                Set<Long> revisions = firstAt.get(first);
                if (revisions != null) revisions.add(revision);
            }
        }
        for (Claim claim : claims) {
            String key = claim.key().toStringUtf8();
            boolean holds = claim.revision() == 0
                    ? everFirst.contains(key)
                    : firstAt.getOrDefault(key, Set.of()).contains(claim.revision());
            if (!holds) throw new Violation(NAME, "its key was not the oldest: " + claim);
        }
    }

    private static String queueOf(String key) {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }

    private static @Nullable String first(Map<String, Long> queue) {
        String first = null;
        long oldest = Long.MAX_VALUE;
        for (Map.Entry<String, Long> entry : queue.entrySet()) {
            if (entry.getValue() >= oldest) continue;
            oldest = entry.getValue();
            first = entry.getKey();
        }
        return first;
    }
}
