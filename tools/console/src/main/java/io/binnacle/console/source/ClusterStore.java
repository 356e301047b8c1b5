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
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.kubernetes.PrefixSurvey;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.LiveCluster;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A running cluster, as one member has it. All reads of keys are serializable, so they need no quorum. */
final class ClusterStore implements Store {
    private final FailoverClient connection;
    private final ScanThrottle pace = new ScanThrottle();
    private volatile long knownOldest = 1;

    /** Only keys with this prefix are scanned and watched. Null while the user's roles may still narrow it. */
    private volatile @Nullable Bytes prefix;

    ClusterStore(FailoverClient connection, @Nullable Bytes prefix) {
        this.prefix = prefix;
        this.connection = connection;
    }

    FailoverClient connection() {
        return connection;
    }

    Bytes prefix() {
        return Objects.requireNonNullElse(prefix, Bytes.EMPTY);
    }

    /** Takes the first of these prefixes that the user may read, or else leaves it to the roles. */
    void widen(List<Bytes> prefixes) {
        for (Bytes candidate : prefixes) {
            prefix = candidate;
            try {
                header();
                return;
            } catch (Problem problem) {
                // Without an answer, the snapshots and backups can still be read.
                if (problem.kind() != Problem.Kind.FORBIDDEN) return;
            }
        }
        prefix = null;
    }

    @Override
    public void survey(PrefixSurvey survey, long revision) throws Problem {
        new PrefixWalk(this, survey, revision).run();
    }

    /** The part of a range that has the prefix. */
    KeyRange visible(KeyRange range) {
        KeyRange own = Keys.under(prefix(), range.from());
        Bytes end = own.to();
        Bytes to = range.to();
        return to == null || (end != null && end.compareTo(to) < 0) ? own : new KeyRange(own.from(), to);
    }

    static RangeRequest.Builder request(KeyRange range, long revision) {
        return LiveCluster.request(range, revision).setSerializable(true);
    }

    private RangeRequest probe(long revision) {
        return RangeRequest.newBuilder()
                .setKey(prefix().isEmpty() ? KeyRanges.ZERO : LiveCluster.wire(prefix()))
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
        boolean open = prefix == null;
        try {
            return connection.call(Rpc.range(), probe(0)).getHeader();
        } catch (Problem problem) {
            String user = connection.surveyor().config().credentials().name();
            if (!open || problem.kind() != Problem.Kind.FORBIDDEN || user.isEmpty()) throw problem;
            prefix = readablePrefix(user);
            return header();
        }
    }

    /** A user may ask for its own roles, and for their permissions. */
    private Bytes readablePrefix(String user) throws Problem {
        Set<Bytes> prefixes = new TreeSet<>();
        var self = AuthUserGetRequest.newBuilder().setName(user).build();
        for (String name : connection.call(Rpc.userGet(), self).getRolesList()) {
            var role = AuthRoleGetRequest.newBuilder().setRole(name).build();
            for (Permission right : connection.call(Rpc.roleGet(), role).getPermList()) {
                Bytes key = Bytes.of(right.getKey().toByteArray());
                KeyRange range = KeyRange.of(key, Bytes.of(right.getRangeEnd().toByteArray()));
                if (right.getPermType() != Permission.Type.WRITE && range.equals(Keys.under(key))) prefixes.add(key);
            }
        }
        if (prefixes.size() == 1) return prefixes.iterator().next();
        throw new Problem(
                Problem.Kind.FORBIDDEN,
                prefixes.isEmpty()
                        ? "the user may read no prefix: give another --user"
                        : "give --prefix with one of "
                                + prefixes.stream().map(Keys::text).toList());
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
    public Set<Long> memberIds() throws Problem {
        return connection.call(Rpc.memberList(), MemberListRequest.getDefaultInstance()).getMembersList().stream()
                .map(Member::getID)
                .collect(Collectors.toSet());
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
        long high = newest(); // first, as it finds the prefix
        long low = knownOldest;
        if (holds(low) && (low == 1 || !holds(low - 1))) return low;
        low = 1;
        while (low < high) {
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
        if (visible(range).isEmpty()) return List.of();
        RangeRequest request = request(visible(range), revision)
                .setKeysOnly(true)
                .setLimit(countMax)
                .build();
        return connection.call(Rpc.range(), request).getKvsList().stream()
                .map(sent -> pair(sent).key())
                .toList();
    }

    Scan scan(KeyRange range, Predicate<Bytes> keys) {
        return new Scan(connection, pace, visible(range), keys);
    }

    @Override
    public OrderedPairs pairs(long revision, KeyRange range, Predicate<Bytes> keys) {
        Scan scan = scan(range, keys);
        Deque<KeyValue> page = new ArrayDeque<>();
        return () -> {
            while (page.isEmpty() && !scan.done()) page.addAll(scan.next(revision));
            return page.poll();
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
