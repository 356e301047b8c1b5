package io.binnacle.etcdbrctl.cluster;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.toolkit.cluster.ClusterConnection;
import java.io.IOException;
import java.util.List;

/**
 * Occasional calls to some members. Each has a connection of its own, so none suffers from an earlier outage.
 *
 * @param cluster how to log in
 * @param urls the members, of which any may serve a call
 * @param nanos the timeout of the login and of the call
 */
public record Calls(ClusterConnection cluster, List<String> urls, long nanos) {
    public Calls(ClusterConnection cluster, List<String> urls) {
        this(cluster, urls, cluster.callNanos());
    }

    /** Makes one call. A failure says where, why and what to do, and has the {@link RpcFailure} as its cause. */
    public <Q extends MessageLite, R extends MessageLite> R call(Method<Q, R> method, Q request)
            throws IOException, InterruptedException {
        ClusterConnection those = new ClusterConnection(urls, cluster.identity(), nanos);
        try (Client client = those.connect()) {
            return client.unary(method, request, nanos);
        } catch (RpcFailure e) {
            if (Thread.interrupted()) throw new InterruptedException();
            throw new IOException(those.explain(e), e);
        }
    }

    public StatusResponse status() throws IOException, InterruptedException {
        return call(Rpc.status(), StatusRequest.getDefaultInstance());
    }

    /** The members, as confirmed by a quorum. */
    public List<Member> members() throws IOException, InterruptedException {
        return memberList().getMembersList();
    }

    /** The members and their cluster's id, as confirmed by a quorum. */
    public MemberListResponse memberList() throws IOException, InterruptedException {
        return call(
                Rpc.memberList(),
                MemberListRequest.newBuilder().setLinearizable(true).build());
    }
}
