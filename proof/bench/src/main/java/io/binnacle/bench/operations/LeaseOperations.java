package io.binnacle.bench.operations;

import static io.binnacle.bench.operations.Operation.once;
import static io.binnacle.bench.operations.Operation.prepared;
import static io.binnacle.bench.operations.Operation.simple;
import static io.binnacle.bench.operations.Route.CLUSTER;
import static io.binnacle.bench.operations.Route.GRPC;
import static io.binnacle.bench.operations.Route.PROXY;

import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.CampaignResponse;
import io.binnacle.api.v3electionpb.ResignRequest;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.LockResponse;
import io.binnacle.api.v3lockpb.UnlockRequest;
import io.binnacle.bench.load.Duplex;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.prove.client.Kv;
import java.io.IOException;
import java.util.List;

/** Leases, and the locks and elections that stand on them. */
final class LeaseOperations {

    private static final long LEASE_SECONDS = 3_600;

    private LeaseOperations() {}

    static List<Operation> of(Shape shape) {
        return Operation.joined(List.of(
                simple("a lease is granted and revoked", client -> revoke(client, grant(client)), GRPC, PROXY, CLUSTER),
                // etcd's proxy holds a lease's second renewal back for a third of its time to live.
                prepared("a renewal", client -> renewals(client, 1), GRPC, CLUSTER),
                prepared("many renewals on one stream", client -> renewals(client, shape.inFlight()), GRPC, CLUSTER),
                prepared(
                        "a lease's time to live",
                        client -> client.calls(Request.of(Method.LEASE_TIME_TO_LIVE, Kv.timeToLive(grant(client))), 1),
                        GRPC,
                        CLUSTER),
                once(
                        "a lease with many keys is revoked",
                        client -> {
                            long lease = grant(client);
                            WriteOperations.putMany(client, "/leased/", shape, lease);
                            return () -> revoke(client, lease);
                        },
                        GRPC),
                prepared("a lock is taken and released", LeaseOperations::lock, GRPC, CLUSTER),
                prepared("an election is won and resigned", LeaseOperations::election, GRPC)));
    }

    private static long grant(Client client) throws IOException, InterruptedException {
        return LeaseGrantResponse.parseFrom(client.call(Method.LEASE_GRANT, Kv.grant(0, LEASE_SECONDS)))
                .getID();
    }

    private static void revoke(Client client, long lease) throws IOException, InterruptedException {
        client.call(Method.LEASE_REVOKE, Kv.revoke(lease));
    }

    private static Operation.Step renewals(Client client, int atOnce) throws IOException, InterruptedException {
        Request renewal = Request.of(Method.LEASE_KEEP_ALIVE, Kv.keepAlive(grant(client)));
        Duplex stream = new Duplex(client.connection, Method.LEASE_KEEP_ALIVE);
        return () -> {
            for (int at = 0; at < atOnce; at++) stream.send(renewal);
            for (int at = 0; at < atOnce; at++) {
                if (LeaseKeepAliveResponse.parseFrom(stream.take()).getTTL() <= 0)
                    throw new IOException("the lease has ended");
            }
        };
    }

    private static Operation.Step lock(Client client) throws IOException, InterruptedException {
        LockRequest.Builder lock =
                LockRequest.newBuilder().setName(Kv.bytes("/lock")).setLease(grant(client));
        return () -> {
            LockResponse held = LockResponse.parseFrom(client.call(Method.LOCK, lock));
            client.call(Method.UNLOCK, UnlockRequest.newBuilder().setKey(held.getKey()));
        };
    }

    private static Operation.Step election(Client client) throws IOException, InterruptedException {
        CampaignRequest.Builder campaign =
                CampaignRequest.newBuilder().setName(Kv.bytes("/election")).setLease(grant(client));
        return () -> {
            CampaignResponse won = CampaignResponse.parseFrom(client.call(Method.CAMPAIGN, campaign));
            client.call(Method.RESIGN, ResignRequest.newBuilder().setLeader(won.getLeader()));
        };
    }
}
