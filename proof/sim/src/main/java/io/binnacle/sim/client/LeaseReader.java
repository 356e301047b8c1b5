package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.Violation;

/** Asks again and again for one lease that outlasts the run, and lists the leases and the keys of one of them. */
final class LeaseReader extends Client {

    private static final long TIMEOUT_NANOS = 3_000_000_000L;
    private static final long PAUSE_NANOS_MAX = 2_000_000_000L;

    /** The time to live of its own lease; 0 until that is known to be granted. */
    private long ttlSeconds;

    LeaseReader(Workload workload) {
        super(workload, "lease-reader", TIMEOUT_NANOS);
    }

    void next() {
        if (!records.stopping())
            world.after(1 + random.nextLong(PAUSE_NANOS_MAX), random.nextInt(3) == 0 ? this::grant : this::list);
    }

    private void grant() {
        var request = LeaseGrantRequest.newBuilder()
                .setID(-number)
                .setTTL(random.nextInt(4) == 0 ? Long.MAX_VALUE : random.nextLong(1_000, 9_000))
                .build();
        long sent = world.now();
        ask(anybody(), Rpc.leaseGrant(), request, granted -> {
            if (granted != null) {
                if (ttlSeconds != 0 || granted.getTTL() > 9_000)
                    throw new Violation("lease", "wrongly granted: " + request);
                ttlSeconds = granted.getTTL();
                records.leases.add(new LeaseFact.Promised(-number, sent, ttlSeconds));
                records.granted.add(granted.getID());
            }
            next();
        });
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
        long known = ttlSeconds;
        LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder()
                .setID(lease.getID())
                .setKeys(true)
                .build();
        ask(anybody(), Rpc.leaseTimeToLive(), request, keys -> {
            if (keys != null) {
                records.completed(ClientKind.LEASES);
                records.leaseKeys.add(keys);
                if (keys.getID() == -number && known != 0 && keys.getGrantedTTL() != known)
                    throw new Violation("lease", "granted for " + known + " s, but: " + keys);
            }
            next();
        });
    }
}
