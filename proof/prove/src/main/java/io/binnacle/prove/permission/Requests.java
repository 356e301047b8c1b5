package io.binnacle.prove.permission;

import static io.binnacle.prove.client.Kv.bytes;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthEnableResponse;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddResponse;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteResponse;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGetResponse;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListResponse;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.binnacle.api.etcdserverpb.AuthStatusRequest;
import io.binnacle.api.etcdserverpb.AuthStatusResponse;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddResponse;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordResponse;
import io.binnacle.api.etcdserverpb.AuthUserDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthUserDeleteResponse;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetResponse;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.binnacle.api.etcdserverpb.AuthUserListRequest;
import io.binnacle.api.etcdserverpb.AuthUserListResponse;
import io.binnacle.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.binnacle.api.etcdserverpb.AuthUserRevokeRoleResponse;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.DowngradeResponse;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.HashRequest;
import io.binnacle.api.etcdserverpb.HashResponse;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteResponse;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveResponse;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateResponse;
import io.binnacle.api.etcdserverpb.MoveLeaderRequest;
import io.binnacle.api.etcdserverpb.MoveLeaderResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RangeStreamResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.SnapshotResponse;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.health.HealthCheckRequest;
import io.binnacle.api.health.HealthCheckResponse;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.CampaignResponse;
import io.binnacle.api.v3electionpb.LeaderKey;
import io.binnacle.api.v3electionpb.LeaderRequest;
import io.binnacle.api.v3electionpb.LeaderResponse;
import io.binnacle.api.v3electionpb.ProclaimRequest;
import io.binnacle.api.v3electionpb.ProclaimResponse;
import io.binnacle.api.v3electionpb.ResignRequest;
import io.binnacle.api.v3electionpb.ResignResponse;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.LockResponse;
import io.binnacle.api.v3lockpb.UnlockRequest;
import io.binnacle.api.v3lockpb.UnlockResponse;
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

    private static final String AUTH = "/etcdserverpb.Auth/";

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

    private void add(String name, String path, Message.Builder message, Parser<? extends Message> response) {
        all.add(new Request(name, path, message.build(), response, false));
    }

    private void stream(String name, String path, Message.Builder message, Parser<? extends Message> response) {
        all.add(new Request(name, path, message.build(), response, true));
    }

    private static RangeRequest.Builder range(String key, String end) {
        return RangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end));
    }

    private static PutRequest.Builder put(String key) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes("v"));
    }

    private static DeleteRangeRequest.Builder delete(String key, String end) {
        return DeleteRangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end));
    }

    private void keys() {
        String kv = "/etcdserverpb.KV/";
        Parser<RangeResponse> read = RangeResponse.parser();
        add("range of a key", kv + "Range", range("a1", ""), read);
        add("serializable range of a key", kv + "Range", range("a1", "").setSerializable(true), read);
        add("range of what is allowed", kv + "Range", range("a", "b"), read);
        add("range of more", kv + "Range", range("a", "c"), read);
        add("range of everything", kv + "Range", range("\0", "\0"), read);
        add("range of a foreign key", kv + "Range", range("z1", ""), read);
        add("range without a key", kv + "Range", range("", ""), read);
        add("range at a future revision", kv + "Range", range("a1", "").setRevision(1_000_000), read);
        Parser<RangeStreamResponse> streamed = RangeStreamResponse.parser();
        stream("range stream", kv + "RangeStream", range("a", "b"), streamed);
        stream("foreign range stream", kv + "RangeStream", range("a", "zz"), streamed);
        Parser<PutResponse> put = PutResponse.parser();
        add("put", kv + "Put", put("a1"), put);
        add("put with the former pair", kv + "Put", put("a1").setPrevKv(true), put);
        add("foreign put", kv + "Put", put("z1"), put);
        add("put without a key", kv + "Put", put(""), put);
        add("put with an own lease", kv + "Put", put("a2").setLease(OWN_LEASE), put);
        add("put with a foreign lease", kv + "Put", put("a3").setLease(FOREIGN_LEASE), put);
        add("put with an unknown lease", kv + "Put", put("a3").setLease(999), put);
        Parser<DeleteRangeResponse> deleted = DeleteRangeResponse.parser();
        add("delete", kv + "DeleteRange", delete("a9", ""), deleted);
        add("delete with the former pair", kv + "DeleteRange", delete("a9", "").setPrevKv(true), deleted);
        add("delete a range", kv + "DeleteRange", delete("a8", "b"), deleted);
        add("delete too much", kv + "DeleteRange", delete("a8", "bb"), deleted);
        add(
                "compact",
                kv + "Compact",
                CompactionRequest.newBuilder().setRevision(1_000_000),
                CompactionResponse.parser());
        Parser<WatchResponse> watched = WatchResponse.parser();
        stream("watch", "/etcdserverpb.Watch/Watch", watch("a1", ""), watched);
        stream("watch what is allowed", "/etcdserverpb.Watch/Watch", watch("a", "b"), watched);
        stream("watch more", "/etcdserverpb.Watch/Watch", watch("a", "c"), watched);
        stream("watch everything", "/etcdserverpb.Watch/Watch", watch("\0", "\0"), watched);
    }

    private static WatchRequest.Builder watch(String key, String end) {
        return WatchRequest.newBuilder()
                .setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end)));
    }

    private void transactions() {
        RequestOp read = RequestOp.newBuilder().setRequestRange(range("a1", "")).build();
        RequestOp write = RequestOp.newBuilder().setRequestPut(put("a1")).build();
        RequestOp foreign = RequestOp.newBuilder().setRequestPut(put("z1")).build();
        Compare own = Compare.newBuilder()
                .setKey(bytes("a1"))
                .setTarget(Compare.CompareTarget.VERSION)
                .setVersion(0)
                .build();
        txn("empty txn", TxnRequest.newBuilder());
        txn("reading txn", TxnRequest.newBuilder().addSuccess(read));
        txn("writing txn", TxnRequest.newBuilder().addSuccess(write));
        txn("mixed txn", TxnRequest.newBuilder().addSuccess(read).addFailure(write));
        txn("txn with a compare", TxnRequest.newBuilder().addCompare(own).addSuccess(write));
        txn(
                "txn with a foreign compare",
                TxnRequest.newBuilder()
                        .addCompare(own.toBuilder().setKey(bytes("z1")))
                        .addSuccess(read));
        txn(
                "txn with a foreign branch",
                TxnRequest.newBuilder().addSuccess(write).addFailure(foreign));
        txn("nested foreign txn", nested(put("z1")));
        txn("nested put with the former pair", nested(put("a1").setPrevKv(true)));
        txn("nested put with an own lease", nested(put("a2").setLease(OWN_LEASE)));
        txn("nested put with a foreign lease", nested(put("a3").setLease(FOREIGN_LEASE)));
    }

    private static TxnRequest.Builder nested(PutRequest.Builder put) {
        RequestOp.Builder write = RequestOp.newBuilder().setRequestPut(put);
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestTxn(TxnRequest.newBuilder().addFailure(write)));
    }

    private void txn(String name, TxnRequest.Builder request) {
        add(name, "/etcdserverpb.KV/Txn", request, TxnResponse.parser());
    }

    private void leases() {
        String lease = "/etcdserverpb.Lease/";
        add("grant", lease + "LeaseGrant", LeaseGrantRequest.newBuilder().setTTL(1000), LeaseGrantResponse.parser());
        Parser<LeaseRevokeResponse> revoked = LeaseRevokeResponse.parser();
        add(
                "revoke an unknown lease",
                lease + "LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(999),
                revoked);
        for (long id : new long[] {OWN_LEASE, FOREIGN_LEASE, 999}) {
            LeaseTimeToLiveRequest.Builder left =
                    LeaseTimeToLiveRequest.newBuilder().setID(id);
            Parser<LeaseTimeToLiveResponse> leftAnswer = LeaseTimeToLiveResponse.parser();
            add("time to live of " + id, lease + "LeaseTimeToLive", left, leftAnswer);
            add("keys of lease " + id, lease + "LeaseTimeToLive", left.setKeys(true), leftAnswer);
            stream(
                    "keep alive " + id,
                    lease + "LeaseKeepAlive",
                    LeaseKeepAliveRequest.newBuilder().setID(id),
                    LeaseKeepAliveResponse.parser());
        }
        add("leases", lease + "LeaseLeases", LeaseLeasesRequest.newBuilder(), LeaseLeasesResponse.parser());
    }

    private void recipes() {
        Parser<LockResponse> locked = LockResponse.parser();
        add(
                "lock",
                "/v3lockpb.Lock/Lock",
                LockRequest.newBuilder().setName(bytes("a/l")).setLease(OWN_LEASE),
                locked);
        add(
                "foreign lock",
                "/v3lockpb.Lock/Lock",
                LockRequest.newBuilder().setName(bytes("z/l")).setLease(OWN_LEASE),
                locked);
        add(
                "unlock",
                "/v3lockpb.Lock/Unlock",
                UnlockRequest.newBuilder().setKey(bytes("a/l/64")),
                UnlockResponse.parser());
        String election = "/v3electionpb.Election/";
        add(
                "campaign",
                election + "Campaign",
                CampaignRequest.newBuilder()
                        .setName(bytes("a/e"))
                        .setLease(OWN_LEASE)
                        .setValue(bytes("v")),
                CampaignResponse.parser());
        LeaderKey leader = LeaderKey.newBuilder()
                .setName(bytes("a/e"))
                .setKey(bytes("a/e/64"))
                .setLease(OWN_LEASE)
                .setRev(1)
                .build();
        add(
                "proclaim",
                election + "Proclaim",
                ProclaimRequest.newBuilder().setLeader(leader).setValue(bytes("w")),
                ProclaimResponse.parser());
        LeaderRequest.Builder who = LeaderRequest.newBuilder().setName(bytes("a/e"));
        add("leader", election + "Leader", who, LeaderResponse.parser());
        stream("observe", election + "Observe", who, LeaderResponse.parser());
        add("resign", election + "Resign", ResignRequest.newBuilder().setLeader(leader), ResignResponse.parser());
    }

    private void maintenance() {
        String path = "/etcdserverpb.Maintenance/";
        Parser<AlarmResponse> alarms = AlarmResponse.parser();
        add("alarms", path + "Alarm", AlarmRequest.newBuilder(), alarms);
        add(
                "disarm",
                path + "Alarm",
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setAlarm(AlarmType.NOSPACE),
                alarms);
        add("status", path + "Status", StatusRequest.newBuilder(), StatusResponse.parser());
        add("defragment", path + "Defragment", DefragmentRequest.newBuilder(), DefragmentResponse.parser());
        add("hash", path + "Hash", HashRequest.newBuilder(), HashResponse.parser());
        add("hash of keys", path + "HashKV", HashKVRequest.newBuilder(), HashKVResponse.parser());
        stream("snapshot", path + "Snapshot", SnapshotRequest.newBuilder(), SnapshotResponse.parser());
        add(
                "move the leader",
                path + "MoveLeader",
                MoveLeaderRequest.newBuilder().setTargetID(7),
                MoveLeaderResponse.parser());
        add(
                "downgrade",
                path + "Downgrade",
                DowngradeRequest.newBuilder()
                        .setAction(DowngradeRequest.DowngradeAction.VALIDATE)
                        .setVersion("3.5.0"),
                DowngradeResponse.parser());
        add("health", "/grpc.health.v1.Health/Check", HealthCheckRequest.newBuilder(), HealthCheckResponse.parser());
        stream(
                "watch health",
                "/grpc.health.v1.Health/Watch",
                HealthCheckRequest.newBuilder(),
                HealthCheckResponse.parser());
    }

    private void logins() {
        add("auth status", AUTH + "AuthStatus", AuthStatusRequest.newBuilder(), AuthStatusResponse.parser());
        Parser<AuthenticateResponse> token = AuthenticateResponse.parser();
        add(
                "log in",
                AUTH + "Authenticate",
                AuthenticateRequest.newBuilder().setName("root").setPassword("r"),
                token);
        add(
                "log in wrongly",
                AUTH + "Authenticate",
                AuthenticateRequest.newBuilder().setName("root").setPassword("x"),
                token);
    }

    private void users() {
        Parser<AuthUserAddResponse> added = AuthUserAddResponse.parser();
        add(
                "add a known user",
                AUTH + "UserAdd",
                AuthUserAddRequest.newBuilder().setName("root").setPassword("x"),
                added);
        add("add a user of no name", AUTH + "UserAdd", AuthUserAddRequest.newBuilder(), added);
        add(
                "too long a password",
                AUTH + "UserAdd",
                AuthUserAddRequest.newBuilder().setName("q").setPassword("0123456789".repeat(8)),
                added);
        for (String name : new String[] {"reader", "root", "nobody"}) {
            add(
                    "user " + name,
                    AUTH + "UserGet",
                    AuthUserGetRequest.newBuilder().setName(name),
                    AuthUserGetResponse.parser());
        }
        add("users", AUTH + "UserList", AuthUserListRequest.newBuilder(), AuthUserListResponse.parser());
        add(
                "delete an unknown user",
                AUTH + "UserDelete",
                AuthUserDeleteRequest.newBuilder().setName("nobody"),
                AuthUserDeleteResponse.parser());
        add(
                "delete root",
                AUTH + "UserDelete",
                AuthUserDeleteRequest.newBuilder().setName("root"),
                AuthUserDeleteResponse.parser());
        add(
                "password of an unknown user",
                AUTH + "UserChangePassword",
                AuthUserChangePasswordRequest.newBuilder().setName("nobody").setPassword("x"),
                AuthUserChangePasswordResponse.parser());
    }

    private void roles() {
        add(
                "grant a role again",
                AUTH + "UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"),
                AuthUserGrantRoleResponse.parser());
        add(
                "revoke what is not granted",
                AUTH + "UserRevokeRole",
                AuthUserRevokeRoleRequest.newBuilder().setName("reader").setRole("w"),
                AuthUserRevokeRoleResponse.parser());
        add(
                "add a known role",
                AUTH + "RoleAdd",
                AuthRoleAddRequest.newBuilder().setName("r"),
                AuthRoleAddResponse.parser());
        for (String name : new String[] {"r", "w", "root", "none"}) {
            add(
                    "role " + name,
                    AUTH + "RoleGet",
                    AuthRoleGetRequest.newBuilder().setRole(name),
                    AuthRoleGetResponse.parser());
        }
        add("roles", AUTH + "RoleList", AuthRoleListRequest.newBuilder(), AuthRoleListResponse.parser());
        add(
                "delete an unknown role",
                AUTH + "RoleDelete",
                AuthRoleDeleteRequest.newBuilder().setRole("none"),
                AuthRoleDeleteResponse.parser());
        add(
                "grant an empty range",
                AUTH + "RoleGrantPermission",
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("r")
                        .setPerm(Permission.newBuilder().setKey(bytes("b")).setRangeEnd(bytes("a"))),
                AuthRoleGrantPermissionResponse.parser());
        add(
                "revoke no permission",
                AUTH + "RoleRevokePermission",
                AuthRoleRevokePermissionRequest.newBuilder().setRole("r").setKey(bytes("q")),
                AuthRoleRevokePermissionResponse.parser());
    }

    private void members() {
        String cluster = "/etcdserverpb.Cluster/";
        Parser<MemberListResponse> members = MemberListResponse.parser();
        add("members", cluster + "MemberList", MemberListRequest.newBuilder(), members);
        add(
                "members, linearizable",
                cluster + "MemberList",
                MemberListRequest.newBuilder().setLinearizable(true),
                members);
        add(
                "remove an unknown member",
                cluster + "MemberRemove",
                MemberRemoveRequest.newBuilder().setID(7),
                MemberRemoveResponse.parser());
        add(
                "promote an unknown member",
                cluster + "MemberPromote",
                MemberPromoteRequest.newBuilder().setID(7),
                MemberPromoteResponse.parser());
        add(
                "update an unknown member",
                cluster + "MemberUpdate",
                MemberUpdateRequest.newBuilder().setID(7).addPeerURLs("http://127.0.0.1:1"),
                MemberUpdateResponse.parser());
        // Last, because it is also sent after auth has been disabled.
        String enable = "/etcdserverpb.Auth/AuthEnable";
        add(
                "add a member of a bad address",
                cluster + "MemberAdd",
                MemberAddRequest.newBuilder().addPeerURLs("::"),
                MemberAddResponse.parser());
        add("enable auth", enable, AuthEnableRequest.newBuilder(), AuthEnableResponse.parser());
    }
}
