package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.Bytes;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cluster.ClusterConnection;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes a request on to the leader's sidecar: the same port, on the host of the leader's client URL. Thread-safe. */
record LeaderForwarder(ClusterConnection cluster, ServerSettings settings, Log log) {
    /** Two sidecars that each take the other for the leader must not pass a request back and forth. */
    private static final String FORWARDED = "x-etcdbrctl-forwarded";

    /** A full snapshot is fetched, hashed by two members, and stored. */
    private static final int SNAPSHOT_PASSES = 4;

    /**
     * The leader's response, or 405 if there is no healthy leader.
     *
     * @param status what this process's member said last, or null
     */
    Response forward(Request request, @Nullable StatusResponse status) throws IOException, InterruptedException {
        if (status == null
                || status.getLeader() == 0
                || !request.header(FORWARDED).isEmpty()) {
            return refuse("the leader is not known");
        }
        try (WebClient client = new WebClient(settings.outgoing())) {
            String origin;
            try {
                origin = (settings.tls() == null ? "http://" : "https://") + host(status.getLeader()) + ":"
                        + request.to().getPort();
                Response health = client.send(
                        "GET",
                        URI.create(origin + "/healthz"),
                        Map.of(),
                        Bytes.EMPTY,
                        Duration.ofNanos(cluster.callNanos()));
                if (!health.succeeded()) return refuse("backup leader is not healthy");
            } catch (IOException e) {
                return refuse(Log.describe(e));
            }
            Map<String, String> headers = WebClient.passedOn(request.headers());
            headers.put(FORWARDED, "1");
            headers.merge("x-forwarded-for", request.from().getHostAddress(), (before, last) -> before + ", " + last);
            String query = request.target().getRawQuery();
            URI url = URI.create(origin + request.target().getRawPath() + (query == null ? "" : "?" + query));
            long nanos = cluster.snapshotLimit().nanosFor(SNAPSHOT_PASSES * status.getDbSize());
            return client.send(request.method(), url, headers, request.body(), Duration.ofNanos(nanos));
        }
    }

    private String host(long leader) throws IOException, InterruptedException {
        for (Member member : cluster.members().getMembersList()) {
            if (member.getID() == leader && member.getClientURLsCount() > 0) {
                return WebClient.url(member.getClientURLs(0), "the leader's client URL")
                        .getHost();
            }
        }
        throw new IOException("the leader advertises no client URL");
    }

    private Response refuse(String why) {
        log.warn("cannot pass a snapshot request on to the leader: " + why);
        return Response.empty(405);
    }
}
