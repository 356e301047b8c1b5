package io.binnacle.prove.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.api.etcdserverpb.MoveLeaderRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.health.HealthCheckRequest;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Outcome;
import io.binnacle.prove.wire.RawCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Records which requests a cluster rejects and with which messages. For either implementation, sends the same requests
 * to the same members in the same states; the caller compares the responses. Not thread-safe; single use.
 */
public final class RefusalProof {
    private static final String CLUSTER = "/etcdserverpb.Cluster/";
    private static final String KV = "/etcdserverpb.KV/";
    private static final String LEASE = "/etcdserverpb.Lease/";
    private static final String MAINTENANCE = "/etcdserverpb.Maintenance/";
    private static final Duration CALL_MAX = Duration.ofSeconds(12);
    private static final Duration HEALTHY_AFTER = Duration.ofSeconds(6);
    private static final Message READ = Kv.get("k").build();
    private static final Message STALE_READ = Kv.get("k").setSerializable(true).build();
    private static final Message PUT = Kv.put("k", "").build();

    private final ServerCommand server;
    private final RealEtcd tools;
    private final Path directory;
    private final Map<String, String> answers = new LinkedHashMap<>();

    /** {@code directory} must be empty. */
    public RefusalProof(ServerCommand server, RealEtcd tools, Path directory) {
        this.server = server;
        this.tools = tools;
        this.directory = directory;
    }

    /** Sends the requests and returns each with its outcome, in order. */
    public Map<String, String> run() throws StartFailure {
        try (Cluster cluster = Cluster.foundOne(directory, server, 4, List.of())) {
            Membership members = new Membership(cluster, tools);
            alone(cluster);
            for (int member = 1; member <= 2; member++) cluster.join(member, server, members.add(0, member, false));
            Waiting.pause(HEALTHY_AFTER); // members must be connected this long to count
            int leader = cluster.awaitLeader();
            int follower = (leader + 1) % 3;
            membership(cluster, "leader", leader);
            membership(cluster, "follower", follower);
            cluster.join(3, server, members.add(leader, 3, true));
            learner(cluster);
            promotion(cluster, leader, follower);
            leadership(cluster, leader, follower);
            versions(cluster, follower);
            leases(cluster, follower);
            oneMissing(cluster, leader, 3 - leader - follower);
            noQuorum(cluster, leader, follower);
            return answers;
        }
    }

    private void ask(Cluster cluster, String who, int member, String path, Message request) {
        ask(cluster, who, member, path, request, Map.of());
    }

    private void ask(
            Cluster cluster, String who, int member, String path, Message request, Map<String, String> metadata) {
        try (RawCalls calls = new RawCalls(cluster.address(member))) {
            String end = switch (calls.unary(path, request.toByteArray(), metadata, CALL_MAX)) {
                case Outcome.Message _ -> "done";
                case Outcome.End(int code, String message) -> code + " " + (code == 4 ? "" : message);
                case Outcome.Silence _ -> "silence";
            };
            String what = who + " " + path.substring(path.lastIndexOf('/') + 1) + " "
                    + request.toString()
                            .strip()
                            .replaceAll("\\s+", " ")
                            .replaceAll("ID: -?\\d{6,}", "ID: <id>")
                            .replaceAll("http://127.0.0.1:\\d{4,}", "<url>")
                    + metadata;
            answers.put(answers.size() + " " + what, end);
        }
    }

    private static MemberAddRequest add(boolean learner, String... urls) {
        return MemberAddRequest.newBuilder()
                .setIsLearner(learner)
                .addAllPeerURLs(List.of(urls))
                .build();
    }

    private static Message remove(long id) {
        return MemberRemoveRequest.newBuilder().setID(id).build();
    }

    private static Message promote(long id) {
        return MemberPromoteRequest.newBuilder().setID(id).build();
    }

    private static Message moveTo(long id) {
        return MoveLeaderRequest.newBuilder().setTargetID(id).build();
    }

    private static Message keepAlive(long id) {
        return LeaseKeepAliveRequest.newBuilder().setID(id).build();
    }

    private static Message revoke(long id) {
        return LeaseRevokeRequest.newBuilder().setID(id).build();
    }

    private static Message timeToLive(long id) {
        return LeaseTimeToLiveRequest.newBuilder().setID(id).build();
    }

    private static Message update(long id, String url) {
        return MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(url).build();
    }

    private static Message downgrade(DowngradeAction action, String version) {
        return DowngradeRequest.newBuilder()
                .setAction(action)
                .setVersion(version)
                .build();
    }

    private static Message grant(long id) {
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(60).build();
    }

    private static List<Member> list(Cluster cluster, int through) {
        return cluster.client(through)
                .call(CLUSTER + "MemberList", MemberListRequest.getDefaultInstance(), MemberListResponse.parser())
                .orThrow()
                .getMembersList();
    }

    private static long id(Cluster cluster, int through, int member) {
        return list(cluster, through).stream()
                .filter(each -> each.getName().equals("m" + member))
                .findFirst()
                .orElseThrow()
                .getID();
    }

    private void alone(Cluster cluster) {
        long id = id(cluster, 0, 0);
        ask(cluster, "alone", 0, CLUSTER + "MemberRemove", remove(id));
        ask(cluster, "alone", 0, CLUSTER + "MemberPromote", promote(id));
        ask(cluster, "alone", 0, CLUSTER + "MemberPromote", promote(7));
        ask(cluster, "alone", 0, MAINTENANCE + "MoveLeader", moveTo(7));
    }

    private void membership(Cluster cluster, String who, int member) {
        long other = id(cluster, member, (member + 1) % 3);
        ask(cluster, who, member, CLUSTER + "MemberAdd", add(false));
        ask(cluster, who, member, CLUSTER + "MemberAdd", add(false, "http://127.0.0.1:1", "nonsense"));
        ask(cluster, who, member, CLUSTER + "MemberAdd", add(true, "http://127.0.0.1:1/path"));
        ask(cluster, who, member, CLUSTER + "MemberAdd", add(false, cluster.peerUrl(0)));
        ask(cluster, who, member, CLUSTER + "MemberAdd", add(true, cluster.peerUrl(1)));
        ask(cluster, who, member, CLUSTER + "MemberRemove", remove(777));
        ask(cluster, who, member, CLUSTER + "MemberUpdate", update(777, "http://127.0.0.1:1"));
        ask(cluster, who, member, CLUSTER + "MemberUpdate", update(other, cluster.peerUrl(member)));
        ask(cluster, who, member, CLUSTER + "MemberPromote", promote(777));
        ask(cluster, who, member, CLUSTER + "MemberPromote", promote(other));
    }

    /** A learner serves only three calls. */
    private void learner(Cluster cluster) {
        ask(cluster, "learner", 3, KV + "Range", READ);
        ask(cluster, "learner", 3, KV + "Range", STALE_READ);
        ask(cluster, "learner", 3, KV + "RangeStream", STALE_READ);
        ask(cluster, "learner", 3, KV + "Put", PUT);
        ask(cluster, "learner", 3, KV + "Put", PutRequest.getDefaultInstance());
        ask(cluster, "learner", 3, KV + "DeleteRange", Kv.delete("k").build());
        ask(cluster, "learner", 3, KV + "Txn", TxnRequest.getDefaultInstance());
        ask(
                cluster,
                "learner",
                3,
                KV + "Compact",
                CompactionRequest.newBuilder().setRevision(1).build());
        ask(cluster, "learner", 3, "/etcdserverpb.Watch/Watch", WatchRequest.getDefaultInstance());
        ask(cluster, "learner", 3, LEASE + "LeaseGrant", grant(0));
        ask(cluster, "learner", 3, LEASE + "LeaseRevoke", revoke(5));
        ask(cluster, "learner", 3, LEASE + "LeaseKeepAlive", keepAlive(5));
        ask(cluster, "learner", 3, LEASE + "LeaseTimeToLive", timeToLive(5));
        ask(cluster, "learner", 3, LEASE + "LeaseLeases", LeaseLeasesRequest.getDefaultInstance());
        ask(cluster, "learner", 3, CLUSTER + "MemberList", MemberListRequest.getDefaultInstance());
        ask(cluster, "learner", 3, CLUSTER + "MemberAdd", add(false, "http://127.0.0.1:1"));
        ask(cluster, "learner", 3, CLUSTER + "MemberRemove", remove(777));
        ask(cluster, "learner", 3, CLUSTER + "MemberPromote", promote(777));
        ask(cluster, "learner", 3, MAINTENANCE + "Status", StatusRequest.getDefaultInstance());
        ask(cluster, "learner", 3, MAINTENANCE + "Alarm", AlarmRequest.getDefaultInstance());
        ask(cluster, "learner", 3, MAINTENANCE + "Hash", HashRequest.getDefaultInstance());
        ask(cluster, "learner", 3, MAINTENANCE + "HashKV", HashKVRequest.getDefaultInstance());
        ask(cluster, "learner", 3, MAINTENANCE + "Defragment", DefragmentRequest.getDefaultInstance());
        ask(cluster, "learner", 3, MAINTENANCE + "MoveLeader", MoveLeaderRequest.getDefaultInstance());
        ask(cluster, "learner", 3, MAINTENANCE + "Downgrade", DowngradeRequest.getDefaultInstance());
        ask(cluster, "learner", 3, "/grpc.health.v1.Health/Check", HealthCheckRequest.getDefaultInstance());
    }

    /** Adding a second learner is rejected, as is promoting one that has never connected. */
    private void promotion(Cluster cluster, int leader, int follower) {
        ask(cluster, "leader", leader, CLUSTER + "MemberAdd", add(true, "http://127.0.0.1:1"));
        ask(cluster, "follower", follower, CLUSTER + "MemberAdd", add(true, "http://127.0.0.1:1"));
        long learner = id(cluster, leader, 3);
        ask(cluster, "leader", leader, MAINTENANCE + "MoveLeader", moveTo(learner));
        ask(cluster, "leader", leader, CLUSTER + "MemberRemove", remove(learner));
        cluster.awaitEnd(3);
        ask(cluster, "leader", leader, CLUSTER + "MemberRemove", remove(learner));
        ask(cluster, "leader", leader, CLUSTER + "MemberPromote", promote(learner));
        long unseen = added(cluster, leader, add(true, "http://127.0.0.1:1"));
        ask(cluster, "leader", leader, CLUSTER + "MemberPromote", promote(unseen));
        ask(cluster, "follower", follower, CLUSTER + "MemberPromote", promote(unseen));
        ask(cluster, "follower", follower, CLUSTER + "MemberUpdate", update(unseen, cluster.peerUrl(leader)));
        ask(cluster, "follower", follower, CLUSTER + "MemberRemove", remove(unseen));
    }

    private static long added(Cluster cluster, int through, MemberAddRequest request) {
        try (RawCalls calls = new RawCalls(cluster.address(through))) {
            Outcome outcome = calls.unary(CLUSTER + "MemberAdd", request.toByteArray(), Map.of(), CALL_MAX);
            if (!(outcome instanceof Outcome.Message(byte[] bytes))) {
                throw new IllegalStateException("a learner was not added: " + outcome);
            }
            return MemberAddResponse.parseFrom(bytes).getMember().getID();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("response is not valid protobuf", e);
        }
    }

    private void leadership(Cluster cluster, int leader, int follower) {
        Message unknown = moveTo(7);
        ask(cluster, "leader", leader, MAINTENANCE + "MoveLeader", unknown);
        ask(cluster, "follower", follower, MAINTENANCE + "MoveLeader", unknown);
        long self = id(cluster, leader, leader);
        ask(cluster, "leader", leader, MAINTENANCE + "MoveLeader", moveTo(self));
        ask(cluster, "follower", follower, MAINTENANCE + "MoveLeader", moveTo(self));
    }

    private void versions(Cluster cluster, int follower) {
        for (DowngradeAction action : new DowngradeAction[] {DowngradeAction.VALIDATE, DowngradeAction.ENABLE}) {
            for (String version : new String[] {"", "x", "3", "3.8.0", "3.7.0", "3.5.0", "3.6.0.1", "4.0"}) {
                ask(cluster, "follower", follower, MAINTENANCE + "Downgrade", downgrade(action, version));
            }
        }
        ask(cluster, "follower", follower, MAINTENANCE + "Downgrade", downgrade(DowngradeAction.VALIDATE, "3.6.0"));
        Message cancel =
                DowngradeRequest.newBuilder().setAction(DowngradeAction.CANCEL).build();
        ask(cluster, "follower", follower, MAINTENANCE + "Downgrade", cancel);
        ask(
                cluster,
                "follower",
                follower,
                MAINTENANCE + "Downgrade",
                DowngradeRequest.newBuilder().setActionValue(9).build());
    }

    private void leases(Cluster cluster, int follower) {
        ask(cluster, "follower", follower, LEASE + "LeaseGrant", grant(5));
        ask(cluster, "follower", follower, LEASE + "LeaseGrant", grant(5));
        ask(
                cluster,
                "follower",
                follower,
                LEASE + "LeaseTimeToLive",
                LeaseTimeToLiveRequest.newBuilder().setID(5).setKeys(true).build());
        ask(cluster, "follower", follower, LEASE + "LeaseTimeToLive", timeToLive(6));
        ask(cluster, "follower", follower, LEASE + "LeaseKeepAlive", keepAlive(5));
        ask(cluster, "follower", follower, LEASE + "LeaseKeepAlive", keepAlive(6));
        ask(cluster, "follower", follower, LEASE + "LeaseRevoke", revoke(6));
    }

    /** With one of three members down, changes that need all three must be rejected. */
    private void oneMissing(Cluster cluster, int leader, int missing) {
        long away = id(cluster, leader, missing);
        long self = id(cluster, leader, leader);
        cluster.kill(missing);
        Waiting.until(
                "m" + missing + " is detected as down", Duration.ofSeconds(20), () -> cluster.awaitLeader() == leader);
        Waiting.pause(HEALTHY_AFTER);
        ask(cluster, "leader of two of three", leader, CLUSTER + "MemberAdd", add(false, "http://127.0.0.1:1"));
        ask(cluster, "leader of two of three", leader, CLUSTER + "MemberAdd", add(true, "http://127.0.0.1:1"));
        ask(cluster, "leader of two of three", leader, CLUSTER + "MemberRemove", remove(self));
        if (away == self) throw new IllegalStateException("the leader changed unexpectedly");
    }

    private void noQuorum(Cluster cluster, int leader, int follower) {
        long self = id(cluster, leader, leader);
        cluster.kill(follower);
        Map<String, String> led = Map.of("hasleader", "true");
        Waiting.until(
                "the leader steps down",
                Duration.ofSeconds(20),
                () -> cluster.client(leader).status().orThrow().getLeader() == 0);
        ask(cluster, "leaderless", leader, KV + "Range", READ, led);
        ask(cluster, "leaderless", leader, KV + "Put", PUT, led);
        ask(cluster, "leaderless", leader, LEASE + "LeaseKeepAlive", keepAlive(5), led);
        ask(cluster, "leaderless", leader, "/etcdserverpb.Watch/Watch", WatchRequest.getDefaultInstance(), led);
        ask(cluster, "leaderless", leader, KV + "Range", STALE_READ, led);
        ask(cluster, "leaderless", leader, KV + "Range", STALE_READ);
        ask(cluster, "leaderless", leader, KV + "Range", READ);
        ask(cluster, "leaderless", leader, KV + "Put", PUT);
        ask(cluster, "leaderless", leader, LEASE + "LeaseTimeToLive", timeToLive(5));
        ask(cluster, "leaderless", leader, LEASE + "LeaseKeepAlive", keepAlive(5));
        ask(cluster, "leaderless", leader, CLUSTER + "MemberPromote", promote(self));
        ask(
                cluster,
                "leaderless",
                leader,
                CLUSTER + "MemberList",
                MemberListRequest.newBuilder().setLinearizable(true).build());
        ask(cluster, "leaderless", leader, CLUSTER + "MemberAdd", add(false, "http://127.0.0.1:1"));
        ask(cluster, "leaderless", leader, CLUSTER + "MemberRemove", remove(self));
        ask(cluster, "leaderless", leader, MAINTENANCE + "MoveLeader", moveTo(self));
        ask(cluster, "leaderless", leader, MAINTENANCE + "Alarm", AlarmRequest.getDefaultInstance());
        ask(cluster, "leaderless", leader, MAINTENANCE + "Downgrade", downgrade(DowngradeAction.VALIDATE, "3.6.0"));
        ask(cluster, "leaderless", leader, MAINTENANCE + "HashKV", HashKVRequest.getDefaultInstance());
    }
}
