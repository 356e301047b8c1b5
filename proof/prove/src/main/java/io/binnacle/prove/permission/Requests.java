package io.binnacle.prove.permission;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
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

    private final List<Request> all = new ArrayList<>();

    private Requests() {}

    static List<Request> all() {
        Requests requests = new Requests();
        requests.keys();
        requests.transactions();
        requests.leases();
        requests.recipes();
        requests.maintenance();
        requests.users();
        requests.members();
        return List.copyOf(requests.all);
    }

    private void add(String name, String path, Message message, Message response) {
        all.add(new Request(name, path, message, response.getParserForType(), false));
    }

    private void stream(String name, String path, Message message, Message response) {
        all.add(new Request(name, path, message, response.getParserForType(), true));
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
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
        RangeResponse read = RangeResponse.getDefaultInstance();
        add("range of a key", kv + "Range", range("a1", "").build(), read);
        add(
                "serializable range of a key",
                kv + "Range",
                range("a1", "").setSerializable(true).build(),
                read);
        add("range of what is allowed", kv + "Range", range("a", "b").build(), read);
        add("range of more", kv + "Range", range("a", "c").build(), read);
        add("range of everything", kv + "Range", range("\0", "\0").build(), read);
        add("range of a foreign key", kv + "Range", range("z1", "").build(), read);
        add("range without a key", kv + "Range", range("", "").build(), read);
        add(
                "range at a future revision",
                kv + "Range",
                range("a1", "").setRevision(1_000_000).build(),
                read);
        RangeStreamResponse streamed = RangeStreamResponse.getDefaultInstance();
        stream("range stream", kv + "RangeStream", range("a", "b").build(), streamed);
        stream("foreign range stream", kv + "RangeStream", range("a", "zz").build(), streamed);
        PutResponse put = PutResponse.getDefaultInstance();
        add("put", kv + "Put", put("a1").build(), put);
        add("put with the former pair", kv + "Put", put("a1").setPrevKv(true).build(), put);
        add("foreign put", kv + "Put", put("z1").build(), put);
        add("put without a key", kv + "Put", put("").build(), put);
        add("put with an own lease", kv + "Put", put("a2").setLease(OWN_LEASE).build(), put);
        add(
                "put with a foreign lease",
                kv + "Put",
                put("a3").setLease(FOREIGN_LEASE).build(),
                put);
        add("put with an unknown lease", kv + "Put", put("a3").setLease(999).build(), put);
        DeleteRangeResponse deleted = DeleteRangeResponse.getDefaultInstance();
        add("delete", kv + "DeleteRange", delete("a9", "").build(), deleted);
        add(
                "delete with the former pair",
                kv + "DeleteRange",
                delete("a9", "").setPrevKv(true).build(),
                deleted);
        add("delete a range", kv + "DeleteRange", delete("a8", "b").build(), deleted);
        add("delete too much", kv + "DeleteRange", delete("a8", "bb").build(), deleted);
        add(
                "compact",
                kv + "Compact",
                CompactionRequest.newBuilder().setRevision(1_000_000).build(),
                CompactionResponse.getDefaultInstance());
        WatchResponse watched = WatchResponse.getDefaultInstance();
        stream("watch", "/etcdserverpb.Watch/Watch", watch("a1", ""), watched);
        stream("watch what is allowed", "/etcdserverpb.Watch/Watch", watch("a", "b"), watched);
        stream("watch more", "/etcdserverpb.Watch/Watch", watch("a", "c"), watched);
        stream("watch everything", "/etcdserverpb.Watch/Watch", watch("\0", "\0"), watched);
    }

    private static WatchRequest watch(String key, String end) {
        return WatchRequest.newBuilder()
                .setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end)))
                .build();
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
        add(name, "/etcdserverpb.KV/Txn", request.build(), TxnResponse.getDefaultInstance());
    }

    private void leases() {
        String lease = "/etcdserverpb.Lease/";
        add(
                "grant",
                lease + "LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(1000).build(),
                LeaseGrantResponse.getDefaultInstance());
        LeaseRevokeResponse revoked = LeaseRevokeResponse.getDefaultInstance();
        add(
                "revoke an unknown lease",
                lease + "LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(999).build(),
                revoked);
        for (long id : new long[] {OWN_LEASE, FOREIGN_LEASE, 999}) {
            LeaseTimeToLiveRequest.Builder left =
                    LeaseTimeToLiveRequest.newBuilder().setID(id);
            LeaseTimeToLiveResponse leftAnswer = LeaseTimeToLiveResponse.getDefaultInstance();
            add("time to live of " + id, lease + "LeaseTimeToLive", left.build(), leftAnswer);
            add(
                    "keys of lease " + id,
                    lease + "LeaseTimeToLive",
                    left.setKeys(true).build(),
                    leftAnswer);
            stream(
                    "keep alive " + id,
                    lease + "LeaseKeepAlive",
                    LeaseKeepAliveRequest.newBuilder().setID(id).build(),
                    LeaseKeepAliveResponse.getDefaultInstance());
        }
        add(
                "leases",
                lease + "LeaseLeases",
                LeaseLeasesRequest.getDefaultInstance(),
                LeaseLeasesResponse.getDefaultInstance());
    }

    private void recipes() {
        LockResponse locked = LockResponse.getDefaultInstance();
        add(
                "lock",
                "/v3lockpb.Lock/Lock",
                LockRequest.newBuilder()
                        .setName(bytes("a/l"))
                        .setLease(OWN_LEASE)
                        .build(),
                locked);
        add(
                "foreign lock",
                "/v3lockpb.Lock/Lock",
                LockRequest.newBuilder()
                        .setName(bytes("z/l"))
                        .setLease(OWN_LEASE)
                        .build(),
                locked);
        add(
                "unlock",
                "/v3lockpb.Lock/Unlock",
                UnlockRequest.newBuilder().setKey(bytes("a/l/64")).build(),
                UnlockResponse.getDefaultInstance());
        String election = "/v3electionpb.Election/";
        add(
                "campaign",
                election + "Campaign",
                CampaignRequest.newBuilder()
                        .setName(bytes("a/e"))
                        .setLease(OWN_LEASE)
                        .setValue(bytes("v"))
                        .build(),
                CampaignResponse.getDefaultInstance());
        LeaderKey leader = LeaderKey.newBuilder()
                .setName(bytes("a/e"))
                .setKey(bytes("a/e/64"))
                .setLease(OWN_LEASE)
                .setRev(1)
                .build();
        add(
                "proclaim",
                election + "Proclaim",
                ProclaimRequest.newBuilder()
                        .setLeader(leader)
                        .setValue(bytes("w"))
                        .build(),
                ProclaimResponse.getDefaultInstance());
        LeaderRequest who = LeaderRequest.newBuilder().setName(bytes("a/e")).build();
        add("leader", election + "Leader", who, LeaderResponse.getDefaultInstance());
        stream("observe", election + "Observe", who, LeaderResponse.getDefaultInstance());
        add(
                "resign",
                election + "Resign",
                ResignRequest.newBuilder().setLeader(leader).build(),
                ResignResponse.getDefaultInstance());
    }

    private void maintenance() {
        String path = "/etcdserverpb.Maintenance/";
        AlarmResponse alarms = AlarmResponse.getDefaultInstance();
        add("alarms", path + "Alarm", AlarmRequest.getDefaultInstance(), alarms);
        add(
                "disarm",
                path + "Alarm",
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setAlarm(AlarmType.NOSPACE)
                        .build(),
                alarms);
        add("status", path + "Status", StatusRequest.getDefaultInstance(), StatusResponse.getDefaultInstance());
        add(
                "defragment",
                path + "Defragment",
                DefragmentRequest.getDefaultInstance(),
                DefragmentResponse.getDefaultInstance());
        add("hash", path + "Hash", HashRequest.getDefaultInstance(), HashResponse.getDefaultInstance());
        add("hash of keys", path + "HashKV", HashKVRequest.getDefaultInstance(), HashKVResponse.getDefaultInstance());
        stream(
                "snapshot",
                path + "Snapshot",
                SnapshotRequest.getDefaultInstance(),
                SnapshotResponse.getDefaultInstance());
        add(
                "move the leader",
                path + "MoveLeader",
                MoveLeaderRequest.newBuilder().setTargetID(7).build(),
                MoveLeaderResponse.getDefaultInstance());
        add(
                "downgrade",
                path + "Downgrade",
                DowngradeRequest.newBuilder()
                        .setAction(DowngradeRequest.DowngradeAction.VALIDATE)
                        .setVersion("3.5.0")
                        .build(),
                DowngradeResponse.getDefaultInstance());
        add(
                "health",
                "/grpc.health.v1.Health/Check",
                HealthCheckRequest.getDefaultInstance(),
                HealthCheckResponse.getDefaultInstance());
        stream(
                "watch health",
                "/grpc.health.v1.Health/Watch",
                HealthCheckRequest.getDefaultInstance(),
                HealthCheckResponse.getDefaultInstance());
    }

    private void users() {
        String auth = "/etcdserverpb.Auth/";
        add(
                "auth status",
                auth + "AuthStatus",
                AuthStatusRequest.getDefaultInstance(),
                AuthStatusResponse.getDefaultInstance());
        AuthenticateResponse token = AuthenticateResponse.getDefaultInstance();
        add(
                "log in",
                auth + "Authenticate",
                AuthenticateRequest.newBuilder()
                        .setName("root")
                        .setPassword("r")
                        .build(),
                token);
        add(
                "log in wrongly",
                auth + "Authenticate",
                AuthenticateRequest.newBuilder()
                        .setName("root")
                        .setPassword("x")
                        .build(),
                token);
        AuthUserAddResponse added = AuthUserAddResponse.getDefaultInstance();
        add(
                "add a known user",
                auth + "UserAdd",
                AuthUserAddRequest.newBuilder().setName("root").setPassword("x").build(),
                added);
        add("add a user of no name", auth + "UserAdd", AuthUserAddRequest.getDefaultInstance(), added);
        add(
                "too long a password",
                auth + "UserAdd",
                AuthUserAddRequest.newBuilder()
                        .setName("q")
                        .setPassword("0123456789".repeat(8))
                        .build(),
                added);
        for (String name : new String[] {"reader", "root", "nobody"}) {
            add(
                    "user " + name,
                    auth + "UserGet",
                    AuthUserGetRequest.newBuilder().setName(name).build(),
                    AuthUserGetResponse.getDefaultInstance());
        }
        add(
                "users",
                auth + "UserList",
                AuthUserListRequest.getDefaultInstance(),
                AuthUserListResponse.getDefaultInstance());
        add(
                "delete an unknown user",
                auth + "UserDelete",
                AuthUserDeleteRequest.newBuilder().setName("nobody").build(),
                AuthUserDeleteResponse.getDefaultInstance());
        add(
                "delete root",
                auth + "UserDelete",
                AuthUserDeleteRequest.newBuilder().setName("root").build(),
                AuthUserDeleteResponse.getDefaultInstance());
        add(
                "password of an unknown user",
                auth + "UserChangePassword",
                AuthUserChangePasswordRequest.newBuilder()
                        .setName("nobody")
                        .setPassword("x")
                        .build(),
                AuthUserChangePasswordResponse.getDefaultInstance());
        add(
                "grant a role again",
                auth + "UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build(),
                AuthUserGrantRoleResponse.getDefaultInstance());
        add(
                "revoke what is not granted",
                auth + "UserRevokeRole",
                AuthUserRevokeRoleRequest.newBuilder()
                        .setName("reader")
                        .setRole("w")
                        .build(),
                AuthUserRevokeRoleResponse.getDefaultInstance());
        add(
                "add a known role",
                auth + "RoleAdd",
                AuthRoleAddRequest.newBuilder().setName("r").build(),
                AuthRoleAddResponse.getDefaultInstance());
        for (String name : new String[] {"r", "w", "root", "none"}) {
            add(
                    "role " + name,
                    auth + "RoleGet",
                    AuthRoleGetRequest.newBuilder().setRole(name).build(),
                    AuthRoleGetResponse.getDefaultInstance());
        }
        add(
                "roles",
                auth + "RoleList",
                AuthRoleListRequest.getDefaultInstance(),
                AuthRoleListResponse.getDefaultInstance());
        add(
                "delete an unknown role",
                auth + "RoleDelete",
                AuthRoleDeleteRequest.newBuilder().setRole("none").build(),
                AuthRoleDeleteResponse.getDefaultInstance());
        add(
                "grant an empty range",
                auth + "RoleGrantPermission",
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("r")
                        .setPerm(Permission.newBuilder().setKey(bytes("b")).setRangeEnd(bytes("a")))
                        .build(),
                AuthRoleGrantPermissionResponse.getDefaultInstance());
        add(
                "revoke no permission",
                auth + "RoleRevokePermission",
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole("r")
                        .setKey(bytes("q"))
                        .build(),
                AuthRoleRevokePermissionResponse.getDefaultInstance());
    }

    private void members() {
        String cluster = "/etcdserverpb.Cluster/";
        MemberListResponse members = MemberListResponse.getDefaultInstance();
        add("members", cluster + "MemberList", MemberListRequest.getDefaultInstance(), members);
        add(
                "members, linearizable",
                cluster + "MemberList",
                MemberListRequest.newBuilder().setLinearizable(true).build(),
                members);
        add(
                "remove an unknown member",
                cluster + "MemberRemove",
                MemberRemoveRequest.newBuilder().setID(7).build(),
                MemberRemoveResponse.getDefaultInstance());
        add(
                "promote an unknown member",
                cluster + "MemberPromote",
                MemberPromoteRequest.newBuilder().setID(7).build(),
                MemberPromoteResponse.getDefaultInstance());
        add(
                "update an unknown member",
                cluster + "MemberUpdate",
                MemberUpdateRequest.newBuilder()
                        .setID(7)
                        .addPeerURLs("http://127.0.0.1:1")
                        .build(),
                MemberUpdateResponse.getDefaultInstance());
        // Last, because it is also sent after auth has been disabled.
        String enable = "/etcdserverpb.Auth/AuthEnable";
        add(
                "add a member of a bad address",
                cluster + "MemberAdd",
                MemberAddRequest.newBuilder().addPeerURLs("::").build(),
                MemberAddResponse.getDefaultInstance());
        add("enable auth", enable, AuthEnableRequest.getDefaultInstance(), AuthEnableResponse.getDefaultInstance());
    }
}
