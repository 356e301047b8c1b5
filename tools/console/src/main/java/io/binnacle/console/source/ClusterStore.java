package io.binnacle.console.source;

import com.google.protobuf.MessageLite;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.AuthStatusRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserListRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.client.Code;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.LiveCluster;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A running cluster, as one member has it. All reads of keys are serializable, so they need no quorum. */
final class ClusterStore implements Store {
    private final FailoverClient connection;
    private final ScanThrottle pace = new ScanThrottle();
    private volatile long knownOldest = 1;

    ClusterStore(FailoverClient connection) {
        this.connection = connection;
    }

    FailoverClient connection() {
        return connection;
    }

    static RangeRequest.Builder request(KeyRange range, long revision) {
        Bytes to = range.to();
        return RangeRequest.newBuilder()
                .setKey(range.from().isEmpty() ? KeyRanges.ZERO : LiveCluster.wire(range.from()))
                .setRangeEnd(to == null ? KeyRanges.ZERO : LiveCluster.wire(to))
                .setRevision(revision)
                .setSerializable(true);
    }

    private static RangeRequest probe(long revision) {
        return RangeRequest.newBuilder()
                .setKey(KeyRanges.ZERO)
                .setCountOnly(true)
                .setRevision(revision)
                .setSerializable(true)
                .build();
    }

    static KeyValue pair(io.binnacle.api.mvccpb.KeyValue sent) {
        return new KeyValue(
                Bytes.of(sent.getKey().toByteArray()),
                sent.getCreateRevision(),
                sent.getModRevision(),
                sent.getVersion(),
                Bytes.of(sent.getValue().toByteArray()),
                sent.getLease());
    }

    ResponseHeader header() throws Problem {
        return connection.call(Rpc.range(), probe(0)).getHeader();
    }

    /** Null if the user may not ask. */
    @Nullable
    StatusResponse status() throws Problem {
        try {
            return connection.call(Rpc.status(), StatusRequest.getDefaultInstance());
        } catch (Problem problem) {
            if (problem.kind() == Problem.Kind.FORBIDDEN) return null;
            throw problem;
        }
    }

    @Override
    public @Nullable FileSize size() throws Problem {
        StatusResponse status = status();
        return status == null ? null : new FileSize(status.getDbSize(), status.getDbSizeInUse());
    }

    @Override
    public long newest() throws Problem {
        return header().getRevision();
    }

    /** No call returns the compact revision, so it is found by binary search. */
    @Override
    public long oldest() throws Problem {
        long low = knownOldest;
        if (holds(low) && (low == 1 || !holds(low - 1))) return low;
        low = 1;
        for (long high = newest(); low < high; ) {
            long middle = low + (high - low) / 2;
            if (holds(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        knownOldest = low;
        return low;
    }

    boolean holds(long revision) throws Problem {
        try {
            connection.attempt(Rpc.range(), probe(revision));
            return true;
        } catch (RpcFailure failure) {
            if (failure.code() == Code.OUT_OF_RANGE) return false;
            throw connection.problem(failure);
        }
    }

    @Override
    public @Nullable KeyValue get(Bytes key, long revision, long modRevision) throws Problem {
        RangeResponse found = connection.call(
                Rpc.range(), request(KeyRange.point(key), revision).build());
        return found.getKvsCount() == 0 ? null : pair(found.getKvs(0));
    }

    /** The first names in a range. */
    List<Bytes> names(KeyRange range, long revision, int countMax) throws Problem {
        RangeRequest request =
                request(range, revision).setKeysOnly(true).setLimit(countMax).build();
        return connection.call(Rpc.range(), request).getKvsList().stream()
                .map(sent -> pair(sent).key())
                .toList();
    }

    Scan scan(KeyRange range, Predicate<Bytes> keys) {
        return new Scan(connection, pace, range, keys);
    }

    @Override
    public OrderedPairs pairs(long revision, KeyRange range, Predicate<Bytes> keys) {
        Scan scan = scan(range, keys);
        Deque<KeyValue> page = new ArrayDeque<>();
        return new OrderedPairs() {
            @Override
            public @Nullable KeyValue next() throws IOException {
                while (page.isEmpty() && !scan.done()) page.addAll(scan.next(revision));
                return page.poll();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public List<Long> leaseIds() throws Problem {
        return connection.call(Rpc.leaseLeases(), LeaseLeasesRequest.getDefaultInstance()).getLeasesList().stream()
                .map(LeaseStatus::getID)
                .toList();
    }

    @Override
    public @Nullable Lease lease(long id) throws Problem {
        LeaseTimeToLiveResponse lease = connection.call(
                Rpc.leaseTimeToLive(),
                LeaseTimeToLiveRequest.newBuilder().setID(id).build());
        return lease.getGrantedTTL() == 0 ? null : new Lease(lease.getGrantedTTL(), Math.max(0, lease.getTTL()));
    }

    /** Each of these calls goes through the log, so they are paced. */
    @Override
    public Access access() throws IOException {
        Map<String, List<String>> users = new TreeMap<>();
        for (String name : first(
                paced(Rpc.userList(), AuthUserListRequest.getDefaultInstance()).getUsersList())) {
            AuthUserGetRequest request =
                    AuthUserGetRequest.newBuilder().setName(name).build();
            users.put(name, paced(Rpc.userGet(), request).getRolesList());
        }
        Map<String, List<Permission>> roles = new TreeMap<>();
        for (String name : first(
                paced(Rpc.roleList(), AuthRoleListRequest.getDefaultInstance()).getRolesList())) {
            AuthRoleGetRequest request =
                    AuthRoleGetRequest.newBuilder().setRole(name).build();
            roles.put(name, paced(Rpc.roleGet(), request).getPermList());
        }
        return new Access(
                paced(Rpc.authStatus(), AuthStatusRequest.getDefaultInstance()).getEnabled(), users, roles);
    }

    private static List<String> first(List<String> names) {
        return names.subList(0, Math.min(names.size(), Access.NAMES_MAX));
    }

    private <Q extends MessageLite, R extends MessageLite> R paced(Method<Q, R> method, Q request) throws IOException {
        return pace.run(() -> connection.call(method, request));
    }

    @Override
    public void close() {
        connection.close();
    }
}
