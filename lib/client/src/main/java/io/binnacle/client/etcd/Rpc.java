package io.binnacle.client.etcd;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.AuthDisableRequest;
import io.binnacle.api.etcdserverpb.AuthDisableResponse;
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
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.DowngradeResponse;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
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
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.SnapshotResponse;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;

/**
 * The API methods that commands call. They are functions so that a run loads only the message classes its command
 * needs.
 */
public final class Rpc {
    private Rpc() {}

    public static Method<RangeRequest, RangeResponse> range() {
        return Method.repeatable("KV/Range", RangeResponse.parser());
    }

    public static Method<RangeRequest, RangeStreamResponse> rangeStream() {
        return Method.once("KV/RangeStream", RangeStreamResponse.parser());
    }

    public static Method<PutRequest, PutResponse> put() {
        return Method.once("KV/Put", PutResponse.parser());
    }

    public static Method<DeleteRangeRequest, DeleteRangeResponse> delete() {
        return Method.once("KV/DeleteRange", DeleteRangeResponse.parser());
    }

    public static Method<TxnRequest, TxnResponse> txn() {
        return Method.once("KV/Txn", TxnResponse.parser());
    }

    public static Method<CompactionRequest, CompactionResponse> compact() {
        return Method.once("KV/Compact", CompactionResponse.parser());
    }

    public static Method<WatchRequest, WatchResponse> watch() {
        return Method.once("Watch/Watch", WatchResponse.parser());
    }

    public static Method<LeaseGrantRequest, LeaseGrantResponse> leaseGrant() {
        return Method.repeatable("Lease/LeaseGrant", LeaseGrantResponse.parser());
    }

    public static Method<LeaseRevokeRequest, LeaseRevokeResponse> leaseRevoke() {
        return Method.repeatable("Lease/LeaseRevoke", LeaseRevokeResponse.parser());
    }

    public static Method<LeaseKeepAliveRequest, LeaseKeepAliveResponse> leaseKeepAlive() {
        return Method.once("Lease/LeaseKeepAlive", LeaseKeepAliveResponse.parser());
    }

    public static Method<LeaseTimeToLiveRequest, LeaseTimeToLiveResponse> leaseTimeToLive() {
        return Method.repeatable("Lease/LeaseTimeToLive", LeaseTimeToLiveResponse.parser());
    }

    public static Method<LeaseLeasesRequest, LeaseLeasesResponse> leaseLeases() {
        return Method.repeatable("Lease/LeaseLeases", LeaseLeasesResponse.parser());
    }

    public static Method<MemberAddRequest, MemberAddResponse> memberAdd() {
        return Method.once("Cluster/MemberAdd", MemberAddResponse.parser());
    }

    public static Method<MemberRemoveRequest, MemberRemoveResponse> memberRemove() {
        return Method.once("Cluster/MemberRemove", MemberRemoveResponse.parser());
    }

    public static Method<MemberUpdateRequest, MemberUpdateResponse> memberUpdate() {
        return Method.once("Cluster/MemberUpdate", MemberUpdateResponse.parser());
    }

    public static Method<MemberListRequest, MemberListResponse> memberList() {
        return Method.repeatable("Cluster/MemberList", MemberListResponse.parser());
    }

    public static Method<MemberPromoteRequest, MemberPromoteResponse> memberPromote() {
        return Method.once("Cluster/MemberPromote", MemberPromoteResponse.parser());
    }

    public static Method<AlarmRequest, AlarmResponse> alarm() {
        return Method.repeatable("Maintenance/Alarm", AlarmResponse.parser());
    }

    public static Method<StatusRequest, StatusResponse> status() {
        return Method.repeatable("Maintenance/Status", StatusResponse.parser());
    }

    public static Method<DefragmentRequest, DefragmentResponse> defragment() {
        return Method.once("Maintenance/Defragment", DefragmentResponse.parser());
    }

    public static Method<HashKVRequest, HashKVResponse> hashKv() {
        return Method.repeatable("Maintenance/HashKV", HashKVResponse.parser());
    }

    public static Method<SnapshotRequest, SnapshotResponse> snapshot() {
        return Method.once("Maintenance/Snapshot", SnapshotResponse.parser());
    }

    public static Method<MoveLeaderRequest, MoveLeaderResponse> moveLeader() {
        return Method.repeatable("Maintenance/MoveLeader", MoveLeaderResponse.parser());
    }

    public static Method<DowngradeRequest, DowngradeResponse> downgrade() {
        return Method.once("Maintenance/Downgrade", DowngradeResponse.parser());
    }

    public static Method<AuthenticateRequest, AuthenticateResponse> authenticate() {
        return Method.once("Auth/Authenticate", AuthenticateResponse.parser());
    }

    public static Method<AuthEnableRequest, AuthEnableResponse> authEnable() {
        return Method.once("Auth/AuthEnable", AuthEnableResponse.parser());
    }

    public static Method<AuthDisableRequest, AuthDisableResponse> authDisable() {
        return Method.once("Auth/AuthDisable", AuthDisableResponse.parser());
    }

    public static Method<AuthStatusRequest, AuthStatusResponse> authStatus() {
        return Method.repeatable("Auth/AuthStatus", AuthStatusResponse.parser());
    }

    public static Method<AuthUserAddRequest, AuthUserAddResponse> userAdd() {
        return Method.once("Auth/UserAdd", AuthUserAddResponse.parser());
    }

    public static Method<AuthUserDeleteRequest, AuthUserDeleteResponse> userDelete() {
        return Method.once("Auth/UserDelete", AuthUserDeleteResponse.parser());
    }

    public static Method<AuthUserGetRequest, AuthUserGetResponse> userGet() {
        return Method.repeatable("Auth/UserGet", AuthUserGetResponse.parser());
    }

    public static Method<AuthUserListRequest, AuthUserListResponse> userList() {
        return Method.repeatable("Auth/UserList", AuthUserListResponse.parser());
    }

    public static Method<AuthUserChangePasswordRequest, AuthUserChangePasswordResponse> userPassword() {
        return Method.once("Auth/UserChangePassword", AuthUserChangePasswordResponse.parser());
    }

    public static Method<AuthUserGrantRoleRequest, AuthUserGrantRoleResponse> userGrant() {
        return Method.once("Auth/UserGrantRole", AuthUserGrantRoleResponse.parser());
    }

    public static Method<AuthUserRevokeRoleRequest, AuthUserRevokeRoleResponse> userRevoke() {
        return Method.once("Auth/UserRevokeRole", AuthUserRevokeRoleResponse.parser());
    }

    public static Method<AuthRoleAddRequest, AuthRoleAddResponse> roleAdd() {
        return Method.once("Auth/RoleAdd", AuthRoleAddResponse.parser());
    }

    public static Method<AuthRoleDeleteRequest, AuthRoleDeleteResponse> roleDelete() {
        return Method.once("Auth/RoleDelete", AuthRoleDeleteResponse.parser());
    }

    public static Method<AuthRoleGetRequest, AuthRoleGetResponse> roleGet() {
        return Method.repeatable("Auth/RoleGet", AuthRoleGetResponse.parser());
    }

    public static Method<AuthRoleListRequest, AuthRoleListResponse> roleList() {
        return Method.repeatable("Auth/RoleList", AuthRoleListResponse.parser());
    }

    public static Method<AuthRoleGrantPermissionRequest, AuthRoleGrantPermissionResponse> roleGrant() {
        return Method.once("Auth/RoleGrantPermission", AuthRoleGrantPermissionResponse.parser());
    }

    public static Method<AuthRoleRevokePermissionRequest, AuthRoleRevokePermissionResponse> roleRevoke() {
        return Method.once("Auth/RoleRevokePermission", AuthRoleRevokePermissionResponse.parser());
    }
}
