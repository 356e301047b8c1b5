package io.binnacle.etcdbrctl.source;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.AuthStatusRequest;
import io.binnacle.api.etcdserverpb.AuthStatusResponse;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserListRequest;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.SnapshotResponse;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.archive.journal.LiveHash;
import io.binnacle.base.Code;
import io.binnacle.base.Digests;
import io.binnacle.base.TimeLimit;
import io.binnacle.base.text.GoDuration;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.toolkit.cluster.ClusterConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member over one gRPC connection. */
final class GrpcMember implements MemberConnection {
    private static final RangeRequest PROBE =
            RangeRequest.newBuilder().setKey(KeyRanges.ZERO).setCountOnly(true).build();

    /** On etcd 3.4, each user and role that is looked at costs an entry in the log per period. */
    private static final int AUTH_DETAILS_MAX = 50;

    private final ClusterConnection cluster;
    private final Client client;
    /** A stream without watchers, which has news only when the connection ends. */
    private final Client.Stream<WatchRequest, WatchResponse> tether;

    private long compactRevision;

    private GrpcMember(ClusterConnection cluster, Client client) throws RpcFailure, InterruptedException {
        this.cluster = cluster;
        this.client = client;
        try {
            this.tether = client.stream(Rpc.watch(), false, cluster.callNanos(), Client.FOREVER);
        } catch (RpcFailure | InterruptedException e) {
            client.close();
            throw e;
        }
    }

    /** Connects to the cluster's only endpoint. */
    static MemberConnection open(ClusterConnection cluster) throws IOException, InterruptedException {
        try {
            return new GrpcMember(cluster, cluster.connect());
        } catch (RpcFailure e) {
            throw new IOException(cluster.explain(e), e);
        }
    }

    @Override
    public String url() {
        return cluster.endpoints().getFirst();
    }

    @Override
    public Head head() throws IOException, InterruptedException {
        ResponseHeader head = ask(Rpc.range(), PROBE).getHeader();
        requireSameRun();
        return new Head(head.getClusterId(), head.getMemberId(), head.getRevision());
    }

    @Override
    public List<Voter> voters() throws IOException {
        return ask(Rpc.memberList(), MemberListRequest.getDefaultInstance()).getMembersList().stream()
                .filter(member -> !member.getIsLearner())
                .map(member -> new Voter(member.getID(), member.getClientURLsList()))
                .toList();
    }

    private void requireSameRun() throws IOException, InterruptedException {
        if (tether.await(0)) throw new IOException("etcd at " + url() + ": the connection was lost");
    }

    @Override
    public WatchFeed watch(long revision) throws IOException, InterruptedException {
        WatchFeed changes = GrpcWatchFeed.open(cluster, revision);
        try {
            head();
            return changes;
        } catch (IOException | InterruptedException e) {
            changes.close();
            throw e;
        }
    }

    /** Costs one read of a single key unless it has moved. */
    @Override
    public synchronized long compactRevision() throws IOException, InterruptedException {
        long oldest = Math.max(1, compactRevision);
        try {
            client.unary(
                    Rpc.range(),
                    PROBE.toBuilder().setSerializable(true).setRevision(oldest).build(),
                    cluster.callNanos());
            return compactRevision;
        } catch (RpcFailure e) {
            if (e.code() != Code.OUT_OF_RANGE) throw explained(e);
        }
        try (WatchFeed changes = watch(oldest)) {
            changes.next(cluster.callNanos());
            throw new IOException("etcd at " + url() + " did not tell its compact revision");
        } catch (WatchFeed.Compacted compacted) {
            compactRevision = compacted.revision();
            return compactRevision;
        }
    }

    @Override
    public long authState() throws IOException {
        try {
            AuthStatusResponse status =
                    client.unary(Rpc.authStatus(), AuthStatusRequest.getDefaultInstance(), cluster.callNanos());
            return 2 * status.getAuthRevision() + (status.getEnabled() ? 1 : 0);
        } catch (RpcFailure e) {
            if (e.code() != Code.UNIMPLEMENTED) throw explained(e);
            return visibleAuthState();
        }
    }

    /** etcd 3.4 tells no revision of its users and roles, so this hashes what it shows of them: all but passwords. */
    private long visibleAuthState() throws IOException {
        List<String> users =
                ask(Rpc.userList(), AuthUserListRequest.getDefaultInstance()).getUsersList();
        List<String> roles =
                ask(Rpc.roleList(), AuthRoleListRequest.getDefaultInstance()).getRolesList();
        MessageDigest digest = Digests.sha256();
        digest.update((users + " " + roles + " " + client.token().isEmpty()).getBytes(StandardCharsets.UTF_8));
        try {
            for (String user : users.subList(0, Math.min(users.size(), AUTH_DETAILS_MAX))) {
                var request = AuthUserGetRequest.newBuilder().setName(user).build();
                var granted = client.unary(Rpc.userGet(), request, cluster.callNanos());
                digest.update(request.toByteArray());
                digest.update(granted.toBuilder().clearHeader().build().toByteArray());
            }
            for (String role : roles.subList(0, Math.min(roles.size(), AUTH_DETAILS_MAX))) {
                var request = AuthRoleGetRequest.newBuilder().setRole(role).build();
                var granted = client.unary(Rpc.roleGet(), request, cluster.callNanos());
                digest.update(request.toByteArray());
                digest.update(granted.toBuilder().clearHeader().build().toByteArray());
            }
        } catch (RpcFailure e) {
            // One was deleted since the listing, which the shorter digest shows as a change.
            if (e.code() != Code.FAILED_PRECONDITION) throw explained(e);
        }
        return (ByteBuffer.wrap(digest.digest()).getLong() >>> 1) | 1; // 0 means unknown
    }

    @Override
    public long[] leases() throws IOException {
        return ask(Rpc.leaseLeases(), LeaseLeasesRequest.getDefaultInstance()).getLeasesList().stream()
                .mapToLong(LeaseStatus::getID)
                .sorted()
                .toArray();
    }

    @Override
    public long grantedSeconds(long lease) throws IOException {
        return ask(
                        Rpc.leaseTimeToLive(),
                        LeaseTimeToLiveRequest.newBuilder().setID(lease).build())
                .getGrantedTTL();
    }

    @Override
    public @Nullable LiveHash hash(long revision) throws IOException, InterruptedException {
        long databaseBytes =
                ask(Rpc.status(), StatusRequest.getDefaultInstance()).getDbSize();
        try {
            HashKVResponse hash = client.unary(
                    Rpc.hashKv(),
                    HashKVRequest.newBuilder().setRevision(revision).build(),
                    cluster.snapshotLimit().nanosFor(databaseBytes));
            requireSameRun();
            if (compactRevision() >= revision) return null;
            return new LiveHash(revision, hash.getCompactRevision(), Integer.toUnsignedLong(hash.getHash()));
        } catch (RpcFailure e) {
            if (e.code() == Code.OUT_OF_RANGE) return null;
            throw explained(e);
        }
    }

    @Override
    public void snapshot(Sink sink) throws IOException, InterruptedException {
        long nanos = cluster.snapshotLimit().fixed() ? cluster.snapshotLimit().nanos() : Client.FOREVER;
        try (Client.Stream<SnapshotRequest, SnapshotResponse> stream =
                client.stream(Rpc.snapshot(), false, cluster.callNanos(), nanos)) {
            stream.send(SnapshotRequest.getDefaultInstance());
            stream.halfClose();
            SnapshotResponse part = nextPart(stream);
            requireSameRun();
            for (; part != null; part = nextPart(stream)) {
                sink.write(part.getBlob().asReadOnlyByteBuffer(), part.getRemainingBytes());
            }
        } catch (RpcFailure e) {
            if (e.code() != Code.DEADLINE_EXCEEDED || nanos == Client.FOREVER) throw explained(e);
            throw new IOException(
                    cluster.explain(e)
                            + "; a large database or a low --etcd-snapshot-limit needs a longer"
                            + " --etcd-snapshot-timeout",
                    e);
        }
    }

    private @Nullable SnapshotResponse nextPart(Client.Stream<SnapshotRequest, SnapshotResponse> stream)
            throws IOException, RpcFailure, InterruptedException {
        TimeLimit limit = cluster.snapshotLimit();
        if (limit.fixed() || stream.await(limit.nanos())) return stream.next();
        throw new IOException(
                "etcd at " + url() + " has sent nothing for " + GoDuration.format(limit.nanos()) + "; check its disk");
    }

    private <Q extends MessageLite, R extends MessageLite> R ask(Method<Q, R> method, Q request) throws IOException {
        try {
            return client.unary(method, request, cluster.callNanos());
        } catch (RpcFailure e) {
            throw explained(e);
        }
    }

    private IOException explained(RpcFailure failure) {
        return new IOException(cluster.explain(failure), failure);
    }

    @Override
    public void close() {
        client.close();
    }
}
