package io.binnacle.sim.check;

import io.binnacle.sim.client.LeaseFact;
import io.binnacle.sim.client.LeaseFact.Begun;
import io.binnacle.sim.client.LeaseFact.EndAsked;
import io.binnacle.sim.client.LeaseFact.Gone;
import io.binnacle.sim.client.LeaseFact.Promised;
import io.binnacle.sim.client.LeaseFact.Revoked;
import io.binnacle.sim.client.LeaseFact.There;
import io.binnacle.sim.world.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that leases live as long as promised. Unless its revocation was requested, a lease must not be seen gone until
 * its TTL, reduced by the stated clock drift, has elapsed since the last acknowledged grant or keep-alive was sent. A
 * lease that is gone must stay gone.
 */
public final class LeaseCheck {

    private static final String NAME = "lease";

    private LeaseCheck() {}

    /** Checks all leases; {@code driftMax} is the fraction by which a clock may run fast. */
    public static void check(List<LeaseFact> log, double driftMax) {
        for (LeaseFact fact : log) {
            if (!(fact instanceof Gone gone)) continue;
            List<LeaseFact> facts =
                    log.stream().filter(other -> other.lease() == gone.lease()).toList();
            for (LeaseFact other : facts) judge(gone, other, facts, driftMax);
        }
    }

    private static void judge(Gone gone, LeaseFact other, List<LeaseFact> facts, double driftMax) {
        switch (other) {
            case Promised promised -> {
                if (promised.nanos() > gone.nanos()) {
                    throw new Violation(NAME, "a lease that was gone was kept alive: " + gone + ", " + promised);
                }
                long until = promised.nanos() + (long) (promised.ttlSeconds() * 1e9 * (1 - driftMax));
                if (gone.nanos() < until && !endAsked(facts, gone.nanos())) {
                    throw new Violation(
                            NAME,
                            "gone " + (until - gone.nanos()) / 1_000_000 + " ms too early: " + gone + ", " + promised);
                }
            }
            case There there -> {
                if (there.nanos() > gone.nanos()) {
                    throw new Violation(NAME, "a lease reappeared after it was gone: " + gone + ", " + there);
                }
            }
            case EndAsked _, Gone _, LeaseFact.Reused _, Begun _, Revoked _ -> {}
        }
    }

    /**
     * Checks that leases expire. In the steady period, a lease must not be seen more than its TTL plus two election
     * timeouts after its last grant or keep-alive. If the period began later, its start counts instead, since a new
     * leader resets all leases.
     */
    public static void checkEnds(List<LeaseFact> log, double driftMax, long steadyNanos, long electionNanos) {
        Map<Long, Long> ttls = new HashMap<>();
        Map<Long, Long> begun = new HashMap<>();
        for (LeaseFact fact : log) {
            if (fact instanceof Promised promised) ttls.merge(promised.lease(), promised.ttlSeconds(), Math::max);
            if (fact instanceof Begun(long lease, long nanos)) begun.merge(lease, nanos, Math::max);
        }
        for (LeaseFact fact : log) {
            if (!(fact instanceof There there)) continue;
            long ttlNanos = (long) (ttls.getOrDefault(there.lease(), 0L) * 1e9 * (1 + driftMax));
            long until = Math.max(steadyNanos, begun.getOrDefault(there.lease(), 0L)) + ttlNanos + 2 * electionNanos;
            if (there.nanos() <= until) continue;
            throw new Violation(
                    NAME,
                    "still present " + (there.nanos() - until) / 1_000_000 + " ms after it should have expired: "
                            + there);
        }
    }

    private static boolean endAsked(List<LeaseFact> facts, long beforeNanos) {
        return facts.stream().anyMatch(fact -> fact instanceof EndAsked && fact.nanos() < beforeNanos);
    }
}
