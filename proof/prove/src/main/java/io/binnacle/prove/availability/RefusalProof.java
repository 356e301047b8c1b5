package io.binnacle.prove.availability;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.api.etcdserverpb.MoveLeaderRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.health.HealthCheckRequest;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.client.Methods;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.Membership;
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
    private static final Duration CALL_MAX = Duration.ofSeconds(12);
    private static final Duration HEALTHY_AFTER = Duration.ofSeconds(6);
    private static final Message.Builder READ = Kv.get("k");
    private static final Message.Builder STALE_READ = Kv.get("k").setSerializable(true);
    private static final Message.Builder PUT = Kv.put("k", "");

    private final ServerCommand server;
    private final RealEtcd tools;
    private final Cluster cluster;
    private final Map<String, String> answers = new LinkedHashMap<>();

    private RefusalProof(ServerCommand server, RealEtcd tools, Cluster cluster) {
        this.server = server;
        this.tools = tools;
        this.cluster = cluster;
    }

    /** Sends the requests to a cluster in an empty directory, and returns each with its outcome, in order. */
    public static Map<String, String> run(ServerCommand server, RealEtcd tools, Path directory) throws StartFailure {
        try (var cluster = Cluster.foundOne(directory, server, 4, List.of())) {
            return new RefusalProof(server, tools, cluster).play();
        }
    }

    private Map<String, String> play() throws StartFailure {
        Membership members = new Membership(cluster, tools);
        alone();
        for (int member = 1; member <= 2; member++) cluster.join(member, server, members.add(0, member, false));
        Waiting.pause(HEALTHY_AFTER); // members must be connected this long to count
        int leader = cluster.awaitLeader();
        int follower = (leader + 1) % 3;
        membership("leader", leader);
        membership("follower", follower);
        cluster.join(3, server, members.add(leader, 3, true));
        learner();
        promotion(leader, follower);
        leadership(leader, follower);
        versions(follower);
        leases(follower);
        oneMissing(leader, 3 - leader - follower);
        noQuorum(leader, follower);
        return answers;
    }

    private void ask(String who, int member, Message.Builder request) {
        ask(who, member, request, Map.of());
    }

    private void ask(String who, int member, Message.Builder request, Map<String, String> metadata) {
        ask(who, member, Methods.path(request), request, metadata);
    }

    private void ask(String who, int member, String path, Message.Builder request, Map<String, String> metadata) {
        try (RawCalls calls = new RawCalls(cluster.address(member))) {
            String end = switch (calls.unary(path, request.build().toByteArray(), metadata, CALL_MAX)) {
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

    private static Message.Builder add(boolean learner, String... urls) {
        return MemberAddRequest.newBuilder().setIsLearner(learner).addAllPeerURLs(List.of(urls));
    }

    private static Message.Builder remove(long id) {
        return MemberRemoveRequest.newBuilder().setID(id);
    }

    private static Message.Builder promote(long id) {
        return MemberPromoteRequest.newBuilder().setID(id);
    }

    private static Message.Builder moveTo(long id) {
        return MoveLeaderRequest.newBuilder().setTargetID(id);
    }

    private static Message.Builder update(long id, String url) {
        return MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(url);
    }

    private long id(int member) {
        return cluster.node(member).memberId();
    }

    private void alone() {
        long id = id(0);
        ask("alone", 0, remove(id));
        ask("alone", 0, promote(id));
        ask("alone", 0, promote(7));
        ask("alone", 0, moveTo(7));
    }

    private void membership(String who, int member) {
        long other = id((member + 1) % 3);
        ask(who, member, add(false));
        ask(who, member, add(false, "http://127.0.0.1:1", "nonsense"));
        ask(who, member, add(true, "http://127.0.0.1:1/path"));
        ask(who, member, add(false, cluster.peerUrl(0)));
        ask(who, member, add(true, cluster.peerUrl(1)));
        ask(who, member, remove(777));
        ask(who, member, update(777, "http://127.0.0.1:1"));
        ask(who, member, update(other, cluster.peerUrl(member)));
        ask(who, member, promote(777));
        ask(who, member, promote(other));
    }

    /** A learner serves only three calls. */
    private void learner() {
        ask("learner", 3, READ);
        ask("learner", 3, STALE_READ);
        ask("learner", 3, "/etcdserverpb.KV/RangeStream", STALE_READ, Map.of());
        ask("learner", 3, PUT);
        ask("learner", 3, PutRequest.newBuilder());
        ask("learner", 3, Kv.delete("k"));
        ask("learner", 3, TxnRequest.newBuilder());
        ask("learner", 3, Kv.compact(1));
        ask("learner", 3, WatchRequest.newBuilder());
        ask("learner", 3, Kv.grant(0, 60));
        ask("learner", 3, Kv.revoke(5));
        ask("learner", 3, Kv.keepAlive(5));
        ask("learner", 3, Kv.timeToLive(5));
        ask("learner", 3, LeaseLeasesRequest.newBuilder());
        ask("learner", 3, MemberListRequest.newBuilder());
        ask("learner", 3, add(false, "http://127.0.0.1:1"));
        ask("learner", 3, remove(777));
        ask("learner", 3, promote(777));
        ask("learner", 3, StatusRequest.newBuilder());
        ask("learner", 3, AlarmRequest.newBuilder());
        ask("learner", 3, HashRequest.newBuilder());
        ask("learner", 3, HashKVRequest.newBuilder());
        ask("learner", 3, DefragmentRequest.newBuilder());
        ask("learner", 3, MoveLeaderRequest.newBuilder());
        ask("learner", 3, DowngradeRequest.newBuilder());
        ask("learner", 3, HealthCheckRequest.newBuilder());
    }

    /** Adding a second learner is rejected, as is promoting one that has never connected. */
    private void promotion(int leader, int follower) {
        ask("leader", leader, add(true, "http://127.0.0.1:1"));
        ask("follower", follower, add(true, "http://127.0.0.1:1"));
        long learner = id(3);
        ask("leader", leader, moveTo(learner));
        ask("leader", leader, remove(learner));
        cluster.awaitEnd(3);
        ask("leader", leader, remove(learner));
        ask("leader", leader, promote(learner));
        long unseen = addLearner(leader);
        ask("leader", leader, promote(unseen));
        ask("follower", follower, promote(unseen));
        ask("follower", follower, update(unseen, cluster.peerUrl(leader)));
        ask("follower", follower, remove(unseen));
    }

    private long addLearner(int through) {
        try (EtcdClient client = new EtcdClient(cluster.address(through), "")) {
            return client.addLearner("http://127.0.0.1:1").orThrow().getMember().getID();
        }
    }

    private void leadership(int leader, int follower) {
        ask("leader", leader, moveTo(7));
        ask("follower", follower, moveTo(7));
        long self = id(leader);
        ask("leader", leader, moveTo(self));
        ask("follower", follower, moveTo(self));
    }

    private void versions(int follower) {
        for (DowngradeAction action : new DowngradeAction[] {DowngradeAction.VALIDATE, DowngradeAction.ENABLE}) {
            for (String version : new String[] {"", "x", "3", "3.8.0", "3.7.0", "3.5.0", "3.6.0.1", "4.0"}) {
                ask("follower", follower, Kv.downgrade(action, version));
            }
        }
        ask("follower", follower, Kv.downgrade(DowngradeAction.VALIDATE, "3.6.0"));
        ask("follower", follower, Kv.downgrade(DowngradeAction.CANCEL, ""));
        ask("follower", follower, DowngradeRequest.newBuilder().setActionValue(9));
    }

    private void leases(int follower) {
        ask("follower", follower, Kv.grant(5, 60));
        ask("follower", follower, Kv.grant(5, 60));
        ask("follower", follower, Kv.timeToLive(5).setKeys(true));
        ask("follower", follower, Kv.timeToLive(6));
        ask("follower", follower, Kv.keepAlive(5));
        ask("follower", follower, Kv.keepAlive(6));
        ask("follower", follower, Kv.revoke(6));
    }

    /** With one of three members down, changes that need all three must be rejected. */
    private void oneMissing(int leader, int missing) {
        long away = id(missing);
        long self = id(leader);
        cluster.kill(missing);
        Waiting.until(
                "m" + missing + " is detected as down", Duration.ofSeconds(20), () -> cluster.awaitLeader() == leader);
        Waiting.pause(HEALTHY_AFTER);
        ask("leader of two of three", leader, add(false, "http://127.0.0.1:1"));
        ask("leader of two of three", leader, add(true, "http://127.0.0.1:1"));
        ask("leader of two of three", leader, remove(self));
        if (away == self) throw new IllegalStateException("the leader changed unexpectedly");
    }

    private void noQuorum(int leader, int follower) {
        long self = id(leader);
        cluster.kill(follower);
        Map<String, String> led = Map.of("hasleader", "true");
        Waiting.until(
                "the leader steps down",
                Duration.ofSeconds(20),
                () -> cluster.client(leader).status().orThrow().getLeader() == 0);
        ask("leaderless", leader, READ, led);
        ask("leaderless", leader, PUT, led);
        ask("leaderless", leader, Kv.keepAlive(5), led);
        ask("leaderless", leader, WatchRequest.newBuilder(), led);
        ask("leaderless", leader, STALE_READ, led);
        ask("leaderless", leader, STALE_READ);
        ask("leaderless", leader, READ);
        ask("leaderless", leader, PUT);
        ask("leaderless", leader, Kv.timeToLive(5));
        ask("leaderless", leader, Kv.keepAlive(5));
        ask("leaderless", leader, promote(self));
        ask("leaderless", leader, MemberListRequest.newBuilder().setLinearizable(true));
        ask("leaderless", leader, add(false, "http://127.0.0.1:1"));
        ask("leaderless", leader, remove(self));
        ask("leaderless", leader, moveTo(self));
        ask("leaderless", leader, AlarmRequest.newBuilder());
        ask("leaderless", leader, Kv.downgrade(DowngradeAction.VALIDATE, "3.6.0"));
        ask("leaderless", leader, HashKVRequest.newBuilder());
    }
}
