package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.CampaignResponse;
import io.binnacle.api.v3electionpb.LeaderKey;
import io.binnacle.api.v3electionpb.ResignRequest;
import io.binnacle.api.v3electionpb.ResignResponse;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.LockResponse;
import io.binnacle.api.v3lockpb.UnlockRequest;
import io.binnacle.api.v3lockpb.UnlockResponse;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.SplittableRandom;

/**
 * Acquires a lock or campaigns, with a new lease each time, holds the claim for a while, and releases it in one of
 * several ways. Occasionally stops renewing, so that the lease expires while the client is waiting for or holding the
 * claim.
 */
final class ClaimClient {

    private static final long SECOND = 1_000_000_000L;
    private static final long TIMEOUT_NANOS = 3 * SECOND;
    /** Sorts before every key that other clients read or write. */
    private static final ByteString LOCK = ByteString.copyFromUtf8("claim/lock");

    private static final ByteString ELECTION = ByteString.copyFromUtf8("claim/election");

    private final World world;
    private final Rpc rpc;
    private final Addresses addresses;
    private final Records records;
    private final int number;
    private final SplittableRandom random;
    private int at;
    private int made;
    /** The lease being renewed; 0 for none. */
    private long renewed;

    ClaimClient(World world, Addresses addresses, Records records, int number) {
        this.world = world;
        this.rpc = new Rpc(world);
        this.addresses = addresses;
        this.records = records;
        this.number = number;
        this.random = world.stream("claim-client-" + number);
        this.at = number;
    }

    void next() {
        if (!records.stopping()) world.after(1 + random.nextLong(SECOND), this::grant);
    }

    /** Sends a request. On failure the callback gets null and the next request goes to another host. */
    private <T extends Message> void ask(
            String path, Message request, Parser<T> parser, long timeoutNanos, Heard<T> then) {
        Host host = addresses.hosts().get(at % addresses.hosts().size());
        rpc.unary(host, addresses.link(number, host), path, request, parser, timeoutNanos, answer -> {
            switch (answer) {
                case Rpc.Answered<T>(T response) -> {
                    records.completed(ClientKind.LEASES);
                    then.of(response);
                }
                case Rpc.Failed<T> _ -> {
                    at++;
                    then.of(null);
                }
            }
        });
    }

    private void grant() {
        if (records.stopping()) return;
        long id = number * 100_000L + ++made;
        long sent = world.now();
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder()
                .setID(id)
                .setTTL(2 + random.nextInt(3))
                .build();
        ask("/etcdserverpb.Lease/LeaseGrant", request, LeaseGrantResponse.parser(), TIMEOUT_NANOS, granted -> {
            records.leases().add(new LeaseLog.Begun(id, world.now()));
            if (granted == null) {
                next();
                return;
            }
            records.leases().add(new LeaseLog.Promised(id, sent, granted.getTTL()));
            records.leaseLives(id, true);
            renewed = random.nextInt(3) == 0 ? 0 : id;
            renewLater(id, granted.getTTL());
            if (random.nextBoolean()) {
                lock(id);
            } else {
                campaign(id);
            }
        });
    }

    private void renewLater(long id, long ttlSeconds) {
        world.after(ttlSeconds * SECOND / 3, () -> {
            if (renewed == id) renew(id, ttlSeconds);
        });
    }

    private void renew(long id, long ttlSeconds) {
        long sent = world.now();
        LeaseKeepAliveRequest request =
                LeaseKeepAliveRequest.newBuilder().setID(id).build();
        ask("/etcdserverpb.Lease/LeaseKeepAlive", request, LeaseKeepAliveResponse.parser(), SECOND, kept -> {
            records.leases().add(new LeaseLog.Begun(id, world.now()));
            if (kept == null) records.leases().unanswered(id, sent);
            if (kept != null && kept.getTTL() > 0) records.leases().add(new LeaseLog.Promised(id, sent, kept.getTTL()));
            renewLater(id, ttlSeconds);
        });
    }

    /** Both services put a key once, and delete it if the client disconnects or releases the claim. */
    private ByteString enter(ByteString name, long lease, ByteString value) {
        ByteString key = name.concat(ByteString.copyFromUtf8("/" + Long.toHexString(lease)));
        mayHappen(PutRequest.newBuilder()
                .setKey(key)
                .setValue(value)
                .setLease(lease)
                .build());
        mayHappen(DeleteRangeRequest.newBuilder().setKey(key).build());
        return key;
    }

    private void mayHappen(Message change) {
        records.add(new Operation(number, change, world.now()));
    }

    private long patience() {
        return SECOND + random.nextLong(8 * SECOND);
    }

    private void lock(long lease) {
        ByteString key = enter(LOCK, lease, ByteString.EMPTY);
        LockRequest request =
                LockRequest.newBuilder().setName(LOCK).setLease(lease).build();
        ask("/v3lockpb.Lock/Lock", request, LockResponse.parser(), patience(), locked -> {
            if (locked == null) {
                letGo(lease);
                return;
            }
            UnlockRequest unlock =
                    UnlockRequest.newBuilder().setKey(locked.getKey()).build();
            hold(
                    new ClaimLog.Claim("lock", key, lease, locked.getHeader().getRevision(), world.now()),
                    () -> ask(
                            "/v3lockpb.Lock/Unlock",
                            unlock,
                            UnlockResponse.parser(),
                            TIMEOUT_NANOS,
                            _ -> letGo(lease)));
        });
    }

    private void campaign(long lease) {
        ByteString value = ByteString.copyFromUtf8("c" + number);
        ByteString key = enter(ELECTION, lease, value);
        CampaignRequest request = CampaignRequest.newBuilder()
                .setName(ELECTION)
                .setLease(lease)
                .setValue(value)
                .build();
        ask("/v3electionpb.Election/Campaign", request, CampaignResponse.parser(), patience(), won -> {
            if (won == null) {
                letGo(lease);
                return;
            }
            LeaderKey leader = won.getLeader();
            ResignRequest resign = ResignRequest.newBuilder().setLeader(leader).build();
            hold(
                    new ClaimLog.Claim("lead", key, lease, 0, world.now()),
                    () -> ask(
                            "/v3electionpb.Election/Resign",
                            resign,
                            ResignResponse.parser(),
                            TIMEOUT_NANOS,
                            _ -> letGo(lease)));
        });
    }

    private void hold(ClaimLog.Claim claim, Runnable release) {
        records.claims().add(claim);
        world.after(1 + random.nextLong(2 * SECOND), () -> {
            if (random.nextInt(4) == 0) {
                letLapse(claim.lease()); // holds the claim until expiry
                return;
            }
            claim.released(world.now());
            if (random.nextBoolean()) {
                release.run();
            } else {
                letGo(claim.lease());
            }
        });
    }

    private void letLapse(long lease) {
        renewed = 0;
        look(lease);
    }

    private void letGo(long lease) {
        renewed = 0;
        records.leases().add(new LeaseLog.EndAsked(lease, world.now()));
        LeaseRevokeRequest request =
                LeaseRevokeRequest.newBuilder().setID(lease).build();
        ask("/etcdserverpb.Lease/LeaseRevoke", request, LeaseRevokeResponse.parser(), TIMEOUT_NANOS, revoked -> {
            if (revoked == null) {
                look(lease);
            } else {
                gone(lease, "revoke");
            }
        });
    }

    /** Polls until the lease is gone. */
    private void look(long lease) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        ask("/etcdserverpb.Lease/LeaseTimeToLive", request, LeaseTimeToLiveResponse.parser(), TIMEOUT_NANOS, left -> {
            if (left != null && left.getGrantedTTL() == 0) {
                gone(lease, "time-to-live");
            } else {
                world.after(SECOND / 4 + random.nextLong(SECOND / 2), () -> look(lease));
            }
        });
    }

    private void gone(long lease, String how) {
        records.leaseLives(lease, false);
        records.leases().add(new LeaseLog.Gone(lease, world.now(), how));
        next();
    }
}
