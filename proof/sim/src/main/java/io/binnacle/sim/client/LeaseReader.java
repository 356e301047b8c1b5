package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesResponse;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.SplittableRandom;

/** Asks members for the list of leases, then for the keys attached to one of them. */
final class LeaseReader {

    private static final long TIMEOUT_NANOS = 3_000_000_000L;
    private static final long PAUSE_NANOS_MAX = 2_000_000_000L;

    private final World world;
    private final Rpc rpc;
    private final Addresses addresses;
    private final Records records;
    private final int number;
    private final SplittableRandom random;

    LeaseReader(World world, Addresses addresses, Records records, int number) {
        this.world = world;
        this.rpc = new Rpc(world);
        this.addresses = addresses;
        this.records = records;
        this.number = number;
        this.random = world.stream("lease-reader-" + number);
    }

    void next() {
        if (!records.stopping()) world.after(1 + random.nextLong(PAUSE_NANOS_MAX), this::list);
    }

    private Host host() {
        return addresses.hosts().get(random.nextInt(addresses.hosts().size()));
    }

    private void list() {
        Host host = host();
        rpc.unary(
                host,
                addresses.link(number, host),
                "/etcdserverpb.Lease/LeaseLeases",
                LeaseLeasesRequest.getDefaultInstance(),
                LeaseLeasesResponse.parser(),
                TIMEOUT_NANOS,
                answer -> {
                    if (answer instanceof Rpc.Answered<LeaseLeasesResponse>(var listed)
                            && listed.getLeasesCount() > 0) {
                        records.completed(ClientKind.LEASES);
                        keys(listed.getLeases(random.nextInt(listed.getLeasesCount())));
                    } else {
                        next();
                    }
                });
    }

    private void keys(LeaseStatus lease) {
        Host host = host();
        LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder()
                .setID(lease.getID())
                .setKeys(true)
                .build();
        rpc.unary(
                host,
                addresses.link(number, host),
                "/etcdserverpb.Lease/LeaseTimeToLive",
                request,
                LeaseTimeToLiveResponse.parser(),
                TIMEOUT_NANOS,
                answer -> {
                    if (answer instanceof Rpc.Answered<LeaseTimeToLiveResponse>(var keys)) {
                        records.completed(ClientKind.LEASES);
                        records.leaseKeys().add(keys);
                    }
                    next();
                });
    }
}
