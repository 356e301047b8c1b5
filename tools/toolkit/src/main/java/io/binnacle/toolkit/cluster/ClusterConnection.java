package io.binnacle.toolkit.cluster;

import io.binnacle.base.Release;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.status.CallFailures;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The cluster to back up.
 *
 * @param endpoints the client URLs of its members
 * @param serviceEndpoints the URLs for calls that any member may serve
 * @param identity how this program and the members recognize each other
 * @param callNanos the timeout of an ordinary call
 * @param snapshotNanos the timeout for fetching a snapshot
 * @param defragNanos the timeout for defragmenting one member
 */
public record ClusterConnection(
        List<String> endpoints,
        List<String> serviceEndpoints,
        ClientIdentity identity,
        long callNanos,
        long snapshotNanos,
        long defragNanos) {
    private static final long KEEPALIVE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Connects to {@link #endpoints}. */
    public Client connect() throws RpcFailure {
        return connect(endpoints);
    }

    /** Connects lazily, but logs in immediately if a user is configured. */
    public Client connect(List<String> urls) throws RpcFailure {
        return connect(urls, 0);
    }

    /** Connects for a stream of many small messages; see {@link ChannelSettings#gatherMillis}. */
    public Client connect(List<String> urls, int gatherMillis) throws RpcFailure {
        ClientConfig config = new ClientConfig(
                urls,
                identity.tls(),
                identity.credentials(),
                callNanos,
                KEEPALIVE_NANOS,
                callNanos,
                Integer.MAX_VALUE,
                0,
                ClientConfig::thread);
        ChannelSettings transport =
                config.transport(config.secured() ? identity.context() : null, "etcdbrctl/" + Release.ETCD);
        // callers report the last attempt's failure
        return Client.connect(config, transport.gathering(gatherMillis), (_, _, _, _) -> {});
    }

    /** A copy whose endpoints are one member's URL. */
    public ClusterConnection at(String url) {
        return new ClusterConnection(List.of(url), serviceEndpoints, identity, callNanos, snapshotNanos, defragNanos);
    }

    /** Says where a call failed, why, and what to do. */
    public String explain(RpcFailure failure) {
        return explain(endpoints, failure);
    }

    /** The same for a call to any endpoints. */
    public static String explain(List<String> endpoints, RpcFailure failure) {
        String hint = CallFailures.isDenied(failure)
                ? "log in as a user with the root role (--etcd-username or --cert)"
                : failure.hint();
        return "etcd at " + CallFailures.explain(endpoints, failure, hint);
    }
}
