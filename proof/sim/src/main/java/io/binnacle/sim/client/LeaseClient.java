package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeResponse;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.Host;

/** Acquires leases, keeps them alive for a while, lets them expire or revokes them, and polls until they are gone. */
final class LeaseClient extends LeaseHolder {

    LeaseClient(Workload workload) {
        super(workload, "lease-client");
    }

    @Override
    void next() {
        after(
                1_500_000_000L,
                () -> grant(
                        5, random.nextInt(3) > 0, (lease, ttlSeconds) -> hold(lease, ttlSeconds, random.nextInt(6))));
    }

    /** Renews the lease the given number of times, then revokes it or lets it expire. */
    private void hold(long lease, long ttlSeconds, int times) {
        long third = ttlSeconds * 1_000_000_000L / 3;
        world.after(third / 2 + random.nextLong(third), () -> {
            if (times > 0 && !records.stopping()) {
                keepAlive(lease, ttlSeconds, times);
            } else if (random.nextBoolean()) {
                revoke(lease);
            } else {
                look(lease);
            }
        });
    }

    private void keepAlive(long lease, long ttlSeconds, int times) {
        renew(lease, TIMEOUT_NANOS, kept -> {
            if (kept == null || kept.getTTL() > 0) {
                hold(lease, ttlSeconds, times - 1);
            } else {
                gone(lease, "keep-alive");
            }
        });
    }

    private void revoke(long lease) {
        records.leases.add(new LeaseFact.EndAsked(lease, world.now()));
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        call(current(), Rpc.leaseRevoke(), request, answer -> {
            switch (answer) {
                case Answer.Answered<LeaseRevokeResponse>(var revoked) -> {
                    records.completed(ClientKind.LEASES);
                    long revision = revoked.getHeader().getRevision();
                    records.leases.add(new LeaseFact.Revoked(lease, world.now(), revision));
                    gone(lease, "revoke");
                    stray |= random.nextBoolean();
                    if (stray) addresses.hosts().forEach(host -> renewLate(host, lease, id));
                }
                case Answer.Failed<LeaseRevokeResponse>(var status)
                when status.code() == Code.NOT_FOUND -> gone(lease, "a refused revoke");
                case Answer.Failed<LeaseRevokeResponse> _ -> {
                    at++;
                    stray = true;
                    look(lease);
                }
            }
        });
    }

    /**
     * A member that has not heard of the revocation, such as a leader that is cut off, must not report a renewal. That
     * holds through Binnacle members, as all hosts here are, but not through an etcd follower.
     */
    private void renewLate(Host host, long lease, long revoked) {
        world.after(1, () -> {
            long sent = world.now();
            ask(
                    host,
                    Rpc.leaseKeepAlive(),
                    LeaseKeepAliveRequest.newBuilder().setID(revoked).build(),
                    kept -> {
                        if (kept == null || kept.getTTL() <= 0) return;
                        records.leases.add(new LeaseFact.Promised(lease, sent, kept.getTTL()));
                    });
        });
    }

    /** Polls until the lease is gone. */
    private void look(long lease) {
        long sent = world.now();
        askIfGone(lease, left -> {
            if (left != null) records.leases.add(new LeaseFact.There(lease, sent));
            world.after(200_000_000L + random.nextLong(800_000_000L), () -> look(lease));
        });
    }
}
