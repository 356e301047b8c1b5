package io.binnacle.member.replication.assembly;

import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Leases;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Expires leases while this member is the leader. Promoted on the first entry of its own term and demoted when it loses
 * leadership. Part of the apply agent.
 */
final class LeaseKeeper {

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** Maximum leases expired per period, which is 1000 per second. */
    private static final int EXPIRED_MAX = 500;

    private final LocalMember member;
    private final Clock clock;
    private final long electionNanos;

    /**
     * The leases whose expiry in this term has no outcome yet. A second one could end the next lease of the id. One
     * that has failed is tried again in the next period.
     */
    private Set<Long> expiring = Set.of();

    private long primaryTerm = -1;
    private long nextNanos;

    LeaseKeeper(LocalMember member, Clock clock, long electionNanos) {
        this.member = member;
        this.clock = clock;
        this.electionNanos = electionNanos;
        this.nextNanos = clock.nanoTime();
    }

    /** Runs one duty cycle; {@code appliedTerm} is the term of the last applied entry. */
    int doWork(long appliedTerm) {
        Leadership now = member.raft().leadership();
        Leases leases = member.published().leases();
        if (leases.primary() && (!now.local() || now.term() != primaryTerm))
            leases.demote(primaryTerm, clock.nanoTime());
        if (!leases.primary() && now.local() && now.term() == appliedTerm) {
            primaryTerm = appliedTerm;
            expiring = ConcurrentHashMap.newKeySet();
            leases.promote(electionNanos, clock.nanoTime());
        }
        long nanos = clock.nanoTime();
        if (nanos - nextNanos < 0) return 0;
        nextNanos = nanos + PERIOD_NANOS;
        // another leader may have renewed leases that expired here
        if (!leases.primary() || !member.raft().leadsSurely()) return 0;
        List<Long> expired = leases.takeExpired(EXPIRED_MAX, nanos);
        int proposed = 0;
        for (long id : expired) {
            // A follower may have told its client of the lease's end already, and the id may have been granted again.
            // A revocation that is only logged holds up no expiry, since it may have been overwritten, or be denied.
            if (member.raft().isRevoking(id) && !member.applying().isCaughtUp()) continue;
            if (!expiring.add(id)) continue;
            revoke(id, now.term());
            proposed++;
        }
        return proposed;
    }

    /** Valid only for the leader of this term, since the next may have renewed the lease. */
    private void revoke(long leaseId, long term) {
        Bytes request =
                Bytes.of(LeaseRevokeRequest.newBuilder().setID(leaseId).build().toByteArray());
        AuthView auth = member.published().auth();
        member.counts().leasesExpired.increment();
        Identity root = auth.enabled() ? new Identity(AuthView.ROOT, auth.revision()) : Identity.NONE;
        Set<Long> ofTerm = expiring;
        member.proposals().proposeAsLeader(Kind.LEASE_REVOKE, request, root, term, outcome -> ofTerm.remove(leaseId));
    }

    long nextDeadlineNanos() {
        return nextNanos;
    }
}
