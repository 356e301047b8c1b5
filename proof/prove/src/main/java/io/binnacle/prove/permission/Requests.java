package io.binnacle.prove.permission;

import static io.binnacle.prove.client.Kv.bytes;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthStatusRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.AuthUserDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthUserListRequest;
import io.binnacle.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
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
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.health.HealthCheckRequest;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.LeaderKey;
import io.binnacle.api.v3electionpb.LeaderRequest;
import io.binnacle.api.v3electionpb.ProclaimRequest;
import io.binnacle.api.v3electionpb.ResignRequest;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.UnlockRequest;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.client.Methods;
import java.util.ArrayList;
import java.util.List;

/**
 * The requests in the matrix: every API method at least once, and the key methods in several forms. They can be sent
 * repeatedly and in any order; a response depends only on the request and on whether it is allowed. The callers'
 * permissions cover the keys from {@code a} up to but excluding {@code b}.
 */
final class Requests {
    /** A lease whose keys are all in the range for which callers may have permission. */
    static final long OWN_LEASE = 100;
    /** A lease with a key that only an administrator may access. */
    static final long FOREIGN_LEASE = 200;

    /** A call in which the client sends one message. Its name is unique in the matrix. */
    record Request(String name, MethodDescriptor method, Message message) {}

    private final List<Request> all = new ArrayList<>();

    private Requests() {}

    static List<Request> all() {
        Requests requests = new Requests();
        requests.keys();
        requests.transactions();
        requests.leases();
        requests.recipes();
        requests.maintenance();
        requests.logins();
        requests.users();
        requests.roles();
        requests.members();
        return List.copyOf(requests.all);
    }

    private void add(String name, Message.Builder message) {
        all.add(new Request(name, Methods.taking(message).getFirst(), message.build()));
    }

    private void stream(String name, Message.Builder message) {
        all.add(new Request(name, Methods.taking(message).getLast(), message.build()));
    }

    private static PutRequest.Builder put(String key) {
        return Kv.put(key, "v");
    }

    private void keys() {
        add("range of a key", Kv.get("a1", ""));
        add("serializable range of a key", Kv.get("a1", "").setSerializable(true));
        add("range of what is allowed", Kv.get("a", "b"));
        add("range of more", Kv.get("a", "c"));
        add("range of everything", Kv.get("\0", "\0"));
        add("range of a foreign key", Kv.get("z1", ""));
        add("range without a key", Kv.get("", ""));
        add("range at a future revision", Kv.get("a1", "").setRevision(1_000_000));
        stream("range stream", Kv.get("a", "b"));
        stream("foreign range stream", Kv.get("a", "zz"));
        add("put", put("a1"));
        add("put with the former pair", put("a1").setPrevKv(true));
        add("foreign put", put("z1"));
        add("put without a key", put(""));
        add("put with an own lease", put("a2").setLease(OWN_LEASE));
        add("put with a foreign lease", put("a3").setLease(FOREIGN_LEASE));
        add("put with an unknown lease", put("a3").setLease(999));
        add("delete", Kv.delete("a9", ""));
        add("delete with the former pair", Kv.delete("a9", "").setPrevKv(true));
        add("delete a range", Kv.delete("a8", "b"));
        add("delete too much", Kv.delete("a8", "bb"));
        add("compact", Kv.compact(1_000_000));
        stream("watch", watch("a1", ""));
        stream("watch what is allowed", watch("a", "b"));
        stream("watch more", watch("a", "c"));
        stream("watch everything", watch("\0", "\0"));
    }

    private static WatchRequest.Builder watch(String key, String end) {
        return WatchRequest.newBuilder().setCreateRequest(Kv.watch(key, end));
    }

    private void transactions() {
        RequestOp read = Kv.op(Kv.get("a1", ""));
        RequestOp write = Kv.op(put("a1"));
        RequestOp foreign = Kv.op(put("z1"));
        Compare own = Compare.newBuilder()
                .setKey(bytes("a1"))
                .setTarget(Compare.CompareTarget.VERSION)
                .setVersion(0)
                .build();
        add("empty txn", Kv.txn());
        add("reading txn", Kv.txn(read));
        add("writing txn", Kv.txn(write));
        add("mixed txn", Kv.txn(read).addFailure(write));
        add("txn with a compare", Kv.txn().addCompare(own).addSuccess(write));
        add(
                "txn with a foreign compare",
                Kv.txn().addCompare(own.toBuilder().setKey(bytes("z1"))).addSuccess(read));
        add("txn with a foreign branch", Kv.txn(write).addFailure(foreign));
        add("nested foreign txn", nested(put("z1")));
        add("nested put with the former pair", nested(put("a1").setPrevKv(true)));
        add("nested put with an own lease", nested(put("a2").setLease(OWN_LEASE)));
        add("nested put with a foreign lease", nested(put("a3").setLease(FOREIGN_LEASE)));
    }

    private static TxnRequest.Builder nested(PutRequest.Builder put) {
        return Kv.txn(Kv.op(Kv.txn().addFailure(Kv.op(put))));
    }

    private void leases() {
        add("grant", Kv.grant(0, 1000));
        add("revoke an unknown lease", Kv.revoke(999));
        for (long id : new long[] {OWN_LEASE, FOREIGN_LEASE, 999}) {
            add("time to live of " + id, Kv.timeToLive(id));
            add("keys of lease " + id, Kv.timeToLive(id).setKeys(true));
            stream("keep alive " + id, Kv.keepAlive(id));
        }
        add("leases", LeaseLeasesRequest.newBuilder());
    }

    private void recipes() {
        add("lock", LockRequest.newBuilder().setName(bytes("a/l")).setLease(OWN_LEASE));
        add("foreign lock", LockRequest.newBuilder().setName(bytes("z/l")).setLease(OWN_LEASE));
        add("unlock", UnlockRequest.newBuilder().setKey(bytes("a/l/64")));
        add(
                "campaign",
                CampaignRequest.newBuilder()
                        .setName(bytes("a/e"))
                        .setLease(OWN_LEASE)
                        .setValue(bytes("v")));
        LeaderKey leader = LeaderKey.newBuilder()
                .setName(bytes("a/e"))
                .setKey(bytes("a/e/64"))
                .setLease(OWN_LEASE)
                .setRev(1)
                .build();
        add("proclaim", ProclaimRequest.newBuilder().setLeader(leader).setValue(bytes("w")));
        LeaderRequest.Builder who = LeaderRequest.newBuilder().setName(bytes("a/e"));
        add("leader", who);
        stream("observe", who);
        add("resign", ResignRequest.newBuilder().setLeader(leader));
    }

    private void maintenance() {
        add("alarms", AlarmRequest.newBuilder());
        add("disarm", Kv.alarm(false, AlarmType.NOSPACE, 0));
        add("status", StatusRequest.newBuilder());
        add("defragment", DefragmentRequest.newBuilder());
        add("hash", HashRequest.newBuilder());
        add("hash of keys", HashKVRequest.newBuilder());
        stream("snapshot", SnapshotRequest.newBuilder());
        add("move the leader", MoveLeaderRequest.newBuilder().setTargetID(7));
        add("downgrade", Kv.downgrade(DowngradeAction.VALIDATE, "3.5.0"));
        add("health", HealthCheckRequest.newBuilder());
        stream("watch health", HealthCheckRequest.newBuilder());
    }

    private void logins() {
        add("auth status", AuthStatusRequest.newBuilder());
        add("log in", AuthenticateRequest.newBuilder().setName("root").setPassword("r"));
        add("log in wrongly", AuthenticateRequest.newBuilder().setName("root").setPassword("x"));
    }

    private void users() {
        add("add a known user", AuthUserAddRequest.newBuilder().setName("root").setPassword("x"));
        add("add a user of no name", AuthUserAddRequest.newBuilder());
        add("too long a password", AuthUserAddRequest.newBuilder().setName("q").setPassword("0123456789".repeat(8)));
        for (String name : new String[] {"reader", "root", "nobody"}) {
            add("user " + name, AuthUserGetRequest.newBuilder().setName(name));
        }
        add("users", AuthUserListRequest.newBuilder());
        add("delete an unknown user", AuthUserDeleteRequest.newBuilder().setName("nobody"));
        add("delete root", AuthUserDeleteRequest.newBuilder().setName("root"));
        add(
                "password of an unknown user",
                AuthUserChangePasswordRequest.newBuilder().setName("nobody").setPassword("x"));
    }

    private void roles() {
        add(
                "grant a role again",
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
        add(
                "revoke what is not granted",
                AuthUserRevokeRoleRequest.newBuilder().setName("reader").setRole("w"));
        add("add a known role", AuthRoleAddRequest.newBuilder().setName("r"));
        for (String name : new String[] {"r", "w", "root", "none"}) {
            add("role " + name, AuthRoleGetRequest.newBuilder().setRole(name));
        }
        add("roles", AuthRoleListRequest.newBuilder());
        add("delete an unknown role", AuthRoleDeleteRequest.newBuilder().setRole("none"));
        add(
                "grant an empty range",
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("r")
                        .setPerm(Permission.newBuilder().setKey(bytes("b")).setRangeEnd(bytes("a"))));
        add(
                "revoke no permission",
                AuthRoleRevokePermissionRequest.newBuilder().setRole("r").setKey(bytes("q")));
    }

    private void members() {
        add("members", MemberListRequest.newBuilder());
        add("members, linearizable", MemberListRequest.newBuilder().setLinearizable(true));
        add("remove an unknown member", MemberRemoveRequest.newBuilder().setID(7));
        add("promote an unknown member", MemberPromoteRequest.newBuilder().setID(7));
        add(
                "update an unknown member",
                MemberUpdateRequest.newBuilder().setID(7).addPeerURLs("http://127.0.0.1:1"));

        add("add a member of a bad address", MemberAddRequest.newBuilder().addPeerURLs("::"));
        // Last, because it is also sent after auth has been disabled.
        add("enable auth", AuthEnableRequest.newBuilder());
    }
}
