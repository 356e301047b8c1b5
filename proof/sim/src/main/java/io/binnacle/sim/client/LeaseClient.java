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
        after(1_500_000_000L, () -> grant(5, (id, ttlSeconds) -> hold(id, ttlSeconds, random.nextInt(6))));
    }

    /** Renews the lease the given number of times, then revokes it or lets it expire. */
    private void hold(long id, long ttlSeconds, int times) {
        long third = ttlSeconds * 1_000_000_000L / 3;
        world.after(third / 2 + random.nextLong(third), () -> {
            if (times > 0 && !records.stopping()) {
                keepAlive(id, ttlSeconds, times);
            } else if (random.nextBoolean()) {
                revoke(id);
            } else {
                look(id);
            }
        });
    }

    private void keepAlive(long id, long ttlSeconds, int times) {
        renew(id, TIMEOUT_NANOS, kept -> {
            if (kept == null || kept.getTTL() > 0) {
                hold(id, ttlSeconds, times - 1);
            } else {
                gone(id, "keep-alive");
            }
        });
    }

    private void revoke(long id) {
        records.leases.add(new LeaseFact.EndAsked(id, world.now()));
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        call(current(), Rpc.leaseRevoke(), request, answer -> {
            switch (answer) {
                case Answer.Answered<LeaseRevokeResponse>(var revoked) -> {
                    records.completed(ClientKind.LEASES);
                    long revision = revoked.getHeader().getRevision();
                    records.leases.add(new LeaseFact.Revoked(id, world.now(), revision));
                    gone(id, "revoke");
                    addresses.hosts().forEach(host -> renewLate(host, id));
                }
                case Answer.Failed<LeaseRevokeResponse>(var status)
                when status.code() == Code.NOT_FOUND -> gone(id, "a refused revoke");
                case Answer.Failed<LeaseRevokeResponse> _ -> {
                    at++;
                    look(id);
                }
            }
        });
    }

    /**
     * A member that has not heard of the revocation, such as a leader that is cut off, must not report a renewal. That
     * holds through Binnacle members, as all hosts here are, but not through an etcd follower.
     */
    private void renewLate(Host host, long id) {
        world.after(1, () -> {
            long sent = world.now();
            ask(
                    host,
                    Rpc.leaseKeepAlive(),
                    LeaseKeepAliveRequest.newBuilder().setID(id).build(),
                    kept -> {
                        if (kept == null || kept.getTTL() <= 0) return;
                        records.leases.add(new LeaseFact.Promised(id, sent, kept.getTTL()));
                    });
        });
    }

    /** Polls until the lease is gone. */
    private void look(long id) {
        long sent = world.now();
        askIfGone(id, left -> {
            if (left != null) records.leases.add(new LeaseFact.There(id, sent));
            world.after(200_000_000L + random.nextLong(800_000_000L), () -> look(id));
        });
    }
}
