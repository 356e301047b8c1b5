package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.CampaignResponse;
import io.binnacle.api.v3electionpb.ResignRequest;
import io.binnacle.api.v3electionpb.ResignResponse;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.LockResponse;
import io.binnacle.api.v3lockpb.UnlockRequest;
import io.binnacle.api.v3lockpb.UnlockResponse;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import java.util.List;
import java.util.function.Consumer;

/**
 * Acquires a lock or campaigns, with a new lease each time, holds the claim for a while, and releases it in one of
 * several ways. Occasionally stops renewing, so that the lease expires while the client is waiting for or holding the
 * claim.
 */
final class ClaimClient extends LeaseHolder {

    /** Sorts before every key that other clients read or write. */
    private static final ByteString LOCK = ByteString.copyFromUtf8("claim/lock");

    private static final ByteString ELECTION = ByteString.copyFromUtf8("claim/election");

    /** The lease being renewed; 0 for none. */
    private long renewed;

    ClaimClient(Workload workload) {
        super(workload, "claim-client");
    }

    @Override
    void next() {
        after(SECOND, () -> grant(4, false, this::claim));
    }

    private void claim(long lease, long ttlSeconds) {
        renewed = random.nextInt(3) == 0 ? 0 : lease;
        renewLater(lease, ttlSeconds);
        if (random.nextBoolean()) {
            lock(lease);
        } else {
            campaign(lease);
        }
    }

    private void renewLater(long id, long ttlSeconds) {
        world.after(ttlSeconds * SECOND / 3, () -> {
            if (renewed == id) renew(id, SECOND, _ -> renewLater(id, ttlSeconds));
        });
    }

    /** Both services put a key once, and delete it if the client disconnects or releases the claim. */
    private ByteString enter(ByteString name, long lease, ByteString value) {
        ByteString key = name.concat(ByteString.copyFromUtf8("/" + Long.toHexString(lease)));
        var put = PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease);
        for (var change : List.of(put, DeleteRangeRequest.newBuilder().setKey(key)))
            records.operations.add(new Operation(number, change.build(), world.now()));
        return key;
    }

    /** Waits a while for a claim, and gives up its lease if it does not come. */
    private <T extends Message> void await(long lease, Method<Message, T> method, Message request, Consumer<T> then) {
        send(method, request, SECOND + random.nextLong(8 * SECOND), response -> {
            if (response == null) {
                letGo(lease);
            } else {
                then.accept(response);
            }
        });
    }

    private static <T extends Message> Method<Message, T> method(String path, Parser<T> parser) {
        return new Method<>(path, parser, false);
    }

    private void lock(long lease) {
        ByteString key = enter(LOCK, lease, ByteString.EMPTY);
        LockRequest request =
                LockRequest.newBuilder().setName(LOCK).setLease(lease).build();
        await(lease, method("/v3lockpb.Lock/Lock", LockResponse.parser()), request, locked -> {
            var unlock = UnlockRequest.newBuilder().setKey(locked.getKey()).build();
            Claim claim = new Claim("lock", key, lease, locked.getHeader().getRevision(), world.now());
            hold(claim, method("/v3lockpb.Lock/Unlock", UnlockResponse.parser()), unlock);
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
        await(lease, method("/v3electionpb.Election/Campaign", CampaignResponse.parser()), request, won -> {
            var resign = ResignRequest.newBuilder().setLeader(won.getLeader()).build();
            Claim claim = new Claim("lead", key, lease, 0, world.now());
            hold(claim, method("/v3electionpb.Election/Resign", ResignResponse.parser()), resign);
        });
    }

    private <Q extends Message, T extends Message> void hold(Claim claim, Method<Q, T> method, Q release) {
        int place = records.claims.size();
        records.claims.add(claim);
        world.after(1 + random.nextLong(2 * SECOND), () -> {
            if (random.nextInt(4) == 0) {
                renewed = 0;
                look(claim.lease()); // holds the claim until expiry
                return;
            }
            records.claims.set(place, claim.released(world.now()));
            if (random.nextBoolean()) {
                send(method, release, TIMEOUT_NANOS, _ -> letGo(claim.lease()));
            } else {
                letGo(claim.lease());
            }
        });
    }

    private void letGo(long lease) {
        renewed = 0;
        records.leases.add(new LeaseFact.EndAsked(lease, world.now()));
        LeaseRevokeRequest request =
                LeaseRevokeRequest.newBuilder().setID(lease).build();
        send(Rpc.leaseRevoke(), request, TIMEOUT_NANOS, revoked -> {
            if (revoked == null) {
                look(lease);
            } else {
                gone(lease, "revoke");
            }
        });
    }

    /** Polls until the lease is gone. */
    private void look(long lease) {
        askIfGone(lease, _ -> world.after(SECOND / 4 + random.nextLong(SECOND / 2), () -> look(lease)));
    }
}
