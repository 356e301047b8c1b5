package io.binnacle.toolkit.cluster;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.TimeLimit;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import java.io.IOException;
import java.util.List;

/**
 * How the console and the backup program reach a cluster. It opens clients, which their users close. Thread-safe.
 *
 * @param endpoints the client URLs of its members
 * @param serviceEndpoints the URLs for calls that any member may serve
 * @param identity how this program and the members recognize each other
 * @param callNanos the timeout of an ordinary call
 * @param snapshotLimit for fetching or hashing a database
 * @param defragLimit for defragmenting one member
 */
public record ClusterConnection(
        List<String> endpoints,
        List<String> serviceEndpoints,
        Identity identity,
        long callNanos,
        TimeLimit snapshotLimit,
        TimeLimit defragLimit) {
    /** What a program's own flags decide. Each new client asks again, so that files can rotate. */
    public interface Identity {
        ClientConfig config(List<String> urls, long callNanos) throws RpcFailure;

        ChannelSettings transport(ClientConfig config) throws RpcFailure;

        /** What to tell a user who lacks a right. */
        String loginAdvice();
    }

    /** Callers report the last attempt's failure. */
    private static final Client.Observer SILENT = (_, _, _, _) -> {};

    /** A connection with one timeout for every call. */
    public ClusterConnection(List<String> endpoints, Identity identity, long nanos) {
        this(endpoints, endpoints, identity, nanos, new TimeLimit(nanos, true), new TimeLimit(nanos, true));
    }

    public ClientConfig config() throws RpcFailure {
        return identity.config(endpoints, callNanos);
    }

    /** Connects lazily, but logs in immediately if a user is configured. */
    public Client connect() throws RpcFailure {
        return connect(0);
    }

    /** Connects for a stream of many small messages; see {@link ChannelSettings#gatherMillis}. */
    public Client connect(int gatherMillis) throws RpcFailure {
        ClientConfig config = config();
        return Client.connect(config, identity.transport(config).gathering(gatherMillis), SILENT);
    }

    /** Connects now and logs in. Unlike a call, this does not wait for a member that is down to return. */
    public Client reach() throws RpcFailure, InterruptedException {
        ClientConfig config = config();
        Client client = Client.open(config, identity.transport(config), SILENT);
        boolean ready = false;
        try {
            client.reach(config.dialNanos());
            if (config.credentials().login()) client.login(callNanos);
            ready = true;
            return client;
        } finally {
            if (!ready) client.close();
        }
    }

    /** The endpoints, for people. */
    public String name() {
        return String.join(",", endpoints);
    }

    /** A copy that reaches only these members, of which any may serve a call. */
    public ClusterConnection at(List<String> urls) {
        return new ClusterConnection(urls, serviceEndpoints, identity, callNanos, snapshotLimit, defragLimit);
    }

    /** The same with another timeout for the login and for each call. */
    public ClusterConnection at(List<String> urls, long nanos) {
        return new ClusterConnection(urls, identity, nanos);
    }

    /**
     * Makes one call on a connection of its own, so that it does not suffer from an earlier outage. A failure says
     * where, why and what to do, and has the {@link RpcFailure} as its cause.
     */
    public <Q extends MessageLite, R extends MessageLite> R call(Method<Q, R> method, Q request)
            throws IOException, InterruptedException {
        try (Client client = connect()) {
            return client.unary(method, request, callNanos);
        } catch (RpcFailure e) {
            if (Thread.interrupted()) throw new InterruptedException();
            throw new IOException(explain(e), e);
        }
    }

    public StatusResponse status() throws IOException, InterruptedException {
        return call(Rpc.status(), StatusRequest.getDefaultInstance());
    }

    /** The members and their cluster's id, as confirmed by a quorum. */
    public MemberListResponse members() throws IOException, InterruptedException {
        return call(
                Rpc.memberList(),
                MemberListRequest.newBuilder().setLinearizable(true).build());
    }

    /** Says where a call failed, why, and what to do. */
    public String explain(RpcFailure failure) {
        String hint = failure.isDenied() ? identity.loginAdvice() : failure.hint();
        return "etcd at " + failure.explain(endpoints, hint);
    }
}
