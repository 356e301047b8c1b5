package io.binnacle.member.consensus;

import io.binnacle.io.Clock;
import io.binnacle.member.apply.Leases;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Expires leases while this member is the leader. Promoted on the first entry of its own term and demoted when it loses
 * leadership. Part of the apply agent.
 */
final class LeaseKeeper {

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** Maximum leases expired per period, which is 1000 per second. */
    private static final int EXPIRED_MAX = 500;

    /** Proposes revoking a lease. Valid only for the leader of this term, since the next leader may have renewed it. */
    @FunctionalInterface
    interface Revocation {
        void propose(long leaseId, long term);
    }

    private final Supplier<Leases> all;
    private final Clock clock;
    private final Consensus consensus;
    private final Revocation revocation;
    private final long electionNanos;
    private long primaryTerm = -1;
    private long nextNanos;

    /** Failed revocations are retried. */
    LeaseKeeper(Supplier<Leases> all, Clock clock, Consensus consensus, Revocation revocation, long electionNanos) {
        this.all = all;
        this.clock = clock;
        this.consensus = consensus;
        this.revocation = revocation;
        this.electionNanos = electionNanos;
        this.nextNanos = clock.nanoTime();
    }

    /** Runs one duty cycle; {@code appliedTerm} is the term of the last applied entry. */
    int doWork(long appliedTerm) {
        Leadership now = consensus.leadership();
        Leases leases = all.get();
        if (leases.primary() && (!now.local() || now.term() != primaryTerm)) leases.demote();
        if (!leases.primary() && now.local() && now.term() == appliedTerm) {
            primaryTerm = appliedTerm;
            leases.promote(electionNanos, clock.nanoTime());
        }
        long nanos = clock.nanoTime();
        if (nanos - nextNanos < 0) return 0;
        nextNanos = nanos + PERIOD_NANOS;
        // another leader may have renewed leases that expired here
        if (!leases.primary() || !consensus.leadsSurely()) return 0;
        List<Long> expired = leases.takeExpired(EXPIRED_MAX, nanos);
        for (Long id : expired) revocation.propose(id, now.term());
        return expired.size();
    }

    long nextDeadlineNanos() {
        return nextNanos;
    }
}
