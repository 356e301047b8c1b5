package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.rpc.Code;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.SplittableRandom;

/** Acquires leases, keeps them alive for a while, lets them expire or revokes them, and polls until they are gone. */
final class LeaseClient {

    private static final long TIMEOUT_NANOS = 3_000_000_000L;

    private final World world;
    private final Rpc rpc;
    private final Addresses addresses;
    private final Records records;
    private final int number;
    private final SplittableRandom random;
    private int at;
    private int made;

    LeaseClient(World world, Addresses addresses, Records records, int number) {
        this.world = world;
        this.rpc = new Rpc(world);
        this.addresses = addresses;
        this.records = records;
        this.number = number;
        this.random = world.stream("lease-client-" + number);
        this.at = number;
    }

    /** Starts on a new lease after a delay. */
    void next() {
        if (!records.stopping()) world.after(1 + random.nextLong(1_500_000_000L), this::grant);
    }

    private Host host() {
        return addresses.hosts().get(at % addresses.hosts().size());
    }

    private void grant() {
        if (records.stopping()) return;
        long id = number * 100_000L + ++made;
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder()
                .setID(id)
                .setTTL(2 + random.nextInt(4))
                .build();
        long sent = world.now();
        rpc.unary(
                host(),
                addresses.link(number, host()),
                "/etcdserverpb.Lease/LeaseGrant",
                request,
                LeaseGrantResponse.parser(),
                TIMEOUT_NANOS,
                answer -> {
                    records.leases().add(new LeaseLog.Begun(id, world.now()));
                    if (answer instanceof Rpc.Answered<LeaseGrantResponse>(var granted)) {
                        records.completed(ClientKind.LEASES);
                        records.leases().add(new LeaseLog.Promised(id, sent, granted.getTTL()));
                        records.leaseLives(id, true);
                        hold(id, granted.getTTL(), random.nextInt(6));
                    } else {
                        at++;
                        next();
                    }
                });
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
        long sent = world.now();
        LeaseKeepAliveRequest request =
                LeaseKeepAliveRequest.newBuilder().setID(id).build();
        rpc.unary(
                host(),
                addresses.link(number, host()),
                "/etcdserverpb.Lease/LeaseKeepAlive",
                request,
                LeaseKeepAliveResponse.parser(),
                TIMEOUT_NANOS,
                answer -> {
                    records.leases().add(new LeaseLog.Begun(id, world.now()));
                    if (answer instanceof Rpc.Answered<LeaseKeepAliveResponse>(var kept)) {
                        records.completed(ClientKind.LEASES);
                        if (kept.getTTL() > 0) {
                            records.leases().add(new LeaseLog.Promised(id, sent, kept.getTTL()));
                            hold(id, ttlSeconds, times - 1);
                        } else {
                            gone(id, "keep-alive");
                        }
                    } else {
                        records.leases().unanswered(id, sent);
                        at++;
                        hold(id, ttlSeconds, times - 1);
                    }
                });
    }

    private void revoke(long id) {
        records.leases().add(new LeaseLog.EndAsked(id, world.now()));
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        rpc.unary(
                host(),
                addresses.link(number, host()),
                "/etcdserverpb.Lease/LeaseRevoke",
                request,
                LeaseRevokeResponse.parser(),
                TIMEOUT_NANOS,
                answer -> {
                    switch (answer) {
                        case Rpc.Answered<LeaseRevokeResponse>(var revoked) -> {
                            records.completed(ClientKind.LEASES);
                            long revision = revoked.getHeader().getRevision();
                            records.leases().add(new LeaseLog.Revoked(id, world.now(), revision));
                            gone(id, "revoke");
                        }
                        case Rpc.Failed<LeaseRevokeResponse>(var status)
                        when status.code() == Code.NOT_FOUND -> gone(id, "a refused revoke");
                        case Rpc.Failed<LeaseRevokeResponse> _ -> {
                            at++;
                            look(id);
                        }
                    }
                });
    }

    /** Polls until the lease is gone. */
    private void look(long id) {
        long sent = world.now();
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        rpc.unary(
                host(),
                addresses.link(number, host()),
                "/etcdserverpb.Lease/LeaseTimeToLive",
                request,
                LeaseTimeToLiveResponse.parser(),
                TIMEOUT_NANOS,
                answer -> {
                    if (answer instanceof Rpc.Answered<LeaseTimeToLiveResponse>(var left)) {
                        records.completed(ClientKind.LEASES);
                        // an expired lease that still exists has a negative TTL
                        if (left.getGrantedTTL() == 0) {
                            gone(id, "time-to-live");
                            return;
                        }
                        records.leases().add(new LeaseLog.There(id, sent));
                    } else {
                        at++;
                    }
                    world.after(200_000_000L + random.nextLong(800_000_000L), () -> look(id));
                });
    }

    private void gone(long id, String how) {
        records.leaseLives(id, false);
        records.leases().add(new LeaseLog.Gone(id, world.now(), how));
        next();
    }
}
