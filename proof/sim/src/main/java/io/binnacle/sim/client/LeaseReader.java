package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.client.etcd.Rpc;

/** Asks members for the list of leases, then for the keys attached to one of them. */
final class LeaseReader extends Client {

    private static final long TIMEOUT_NANOS = 3_000_000_000L;
    private static final long PAUSE_NANOS_MAX = 2_000_000_000L;

    LeaseReader(Workload workload) {
        super(workload, "lease-reader", TIMEOUT_NANOS);
    }

    void next() {
        if (!records.stopping()) world.after(1 + random.nextLong(PAUSE_NANOS_MAX), this::list);
    }

    private void list() {
        var request = LeaseLeasesRequest.getDefaultInstance();
        ask(anybody(), Rpc.leaseLeases(), request, listed -> {
            if (listed != null && listed.getLeasesCount() > 0) {
                records.completed(ClientKind.LEASES);
                keys(listed.getLeases(random.nextInt(listed.getLeasesCount())));
            } else {
                next();
            }
        });
    }

    private void keys(LeaseStatus lease) {
        LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder()
                .setID(lease.getID())
                .setKeys(true)
                .build();
        ask(anybody(), Rpc.leaseTimeToLive(), request, keys -> {
            if (keys != null) {
                records.completed(ClientKind.LEASES);
                records.leaseKeys.add(keys);
            }
            next();
        });
    }
}
