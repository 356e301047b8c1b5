package io.binnacle.jsonapi;

import io.binnacle.base.Check;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maps paths to methods. Immutable. */
final class JsonRoutes {

    /** Alternating paths under {@code /v3/} and full method names. */
    private static final String[] TABLE = {
        "kv/range", "etcdserverpb.KV.Range",
        "kv/put", "etcdserverpb.KV.Put",
        "kv/deleterange", "etcdserverpb.KV.DeleteRange",
        "kv/txn", "etcdserverpb.KV.Txn",
        "kv/compaction", "etcdserverpb.KV.Compact",
        "watch", "etcdserverpb.Watch.Watch",
        "lease/grant", "etcdserverpb.Lease.LeaseGrant",
        "lease/revoke", "etcdserverpb.Lease.LeaseRevoke",
        "kv/lease/revoke", "etcdserverpb.Lease.LeaseRevoke",
        "lease/keepalive", "etcdserverpb.Lease.LeaseKeepAlive",
        "lease/timetolive", "etcdserverpb.Lease.LeaseTimeToLive",
        "kv/lease/timetolive", "etcdserverpb.Lease.LeaseTimeToLive",
        "lease/leases", "etcdserverpb.Lease.LeaseLeases",
        "kv/lease/leases", "etcdserverpb.Lease.LeaseLeases",
        "cluster/member/add", "etcdserverpb.Cluster.MemberAdd",
        "cluster/member/remove", "etcdserverpb.Cluster.MemberRemove",
        "cluster/member/update", "etcdserverpb.Cluster.MemberUpdate",
        "cluster/member/list", "etcdserverpb.Cluster.MemberList",
        "cluster/member/promote", "etcdserverpb.Cluster.MemberPromote",
        "maintenance/alarm", "etcdserverpb.Maintenance.Alarm",
        "maintenance/status", "etcdserverpb.Maintenance.Status",
        "maintenance/defragment", "etcdserverpb.Maintenance.Defragment",
        "maintenance/hash", "etcdserverpb.Maintenance.Hash",
        "maintenance/hashkv", "etcdserverpb.Maintenance.HashKV",
        "maintenance/snapshot", "etcdserverpb.Maintenance.Snapshot",
        "maintenance/transfer-leadership", "etcdserverpb.Maintenance.MoveLeader",
        "maintenance/downgrade", "etcdserverpb.Maintenance.Downgrade",
        "auth/enable", "etcdserverpb.Auth.AuthEnable",
        "auth/disable", "etcdserverpb.Auth.AuthDisable",
        "auth/status", "etcdserverpb.Auth.AuthStatus",
        "auth/authenticate", "etcdserverpb.Auth.Authenticate",
        "auth/user/add", "etcdserverpb.Auth.UserAdd",
        "auth/user/get", "etcdserverpb.Auth.UserGet",
        "auth/user/list", "etcdserverpb.Auth.UserList",
        "auth/user/delete", "etcdserverpb.Auth.UserDelete",
        "auth/user/changepw", "etcdserverpb.Auth.UserChangePassword",
        "auth/user/grant", "etcdserverpb.Auth.UserGrantRole",
        "auth/user/revoke", "etcdserverpb.Auth.UserRevokeRole",
        "auth/role/add", "etcdserverpb.Auth.RoleAdd",
        "auth/role/get", "etcdserverpb.Auth.RoleGet",
        "auth/role/list", "etcdserverpb.Auth.RoleList",
        "auth/role/delete", "etcdserverpb.Auth.RoleDelete",
        "auth/role/grant", "etcdserverpb.Auth.RoleGrantPermission",
        "auth/role/revoke", "etcdserverpb.Auth.RoleRevokePermission",
        "lock/lock", "v3lockpb.Lock.Lock",
        "lock/unlock", "v3lockpb.Lock.Unlock",
        "election/campaign", "v3electionpb.Election.Campaign",
        "election/proclaim", "v3electionpb.Election.Proclaim",
        "election/leader", "v3electionpb.Election.Leader",
        "election/observe", "v3electionpb.Election.Observe",
        "election/resign", "v3electionpb.Election.Resign",
    };

    private final TreeMap<String, Route> byPath = new TreeMap<>();

    /**
     * Builds routes to these methods, which must include every method in the table.
     *
     * @param loops the number of event loops
     */
    JsonRoutes(List<RpcMethod> methods, RpcObserver observer, int loops) {
        Map<String, RpcMethod> offered = new HashMap<>();
        for (RpcMethod method : methods) offered.put(method.fullName(), method);
        for (int at = 0; at < TABLE.length; at += 2) {
            RpcMethod method = Check.present(offered.get(TABLE[at + 1]));
            List<RpcObserver.MethodObserver> observers = new ArrayList<>();
            for (int loop = 0; loop < loops; loop++) observers.add(observer.method(method, loop));
            byPath.put(JsonApi.PREFIX + TABLE[at], new Route(method, List.copyOf(observers)));
        }
    }

    static Map<String, String> methodsByPath() {
        Map<String, String> all = new TreeMap<>();
        for (int at = 0; at < TABLE.length; at += 2) all.put(JsonApi.PREFIX + TABLE[at], TABLE[at + 1]);
        return all;
    }

    /** The route of a decoded path; null if there is none. */
    @Nullable
    Route find(String path) {
        return byPath.get(path);
    }
}
