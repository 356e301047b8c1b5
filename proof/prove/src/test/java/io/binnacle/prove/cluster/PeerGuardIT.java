package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.prove.Needs;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The autopilot's peer routes give out the database and change members, so they are for this cluster's peers alone. */
class PeerGuardIT {

    private static final String OFFER = "POST /binnacle/database/offer";
    private static final String PART = "GET /binnacle/database/part";
    private static final List<String> ROUTES =
            List.of(OFFER, PART, "POST /binnacle/database/end", "POST /binnacle/membership");

    private record Peer(HttpClient http, String url, long cluster, long member) {
        String ask(String route) throws Exception {
            String[] words = route.split(" ", -1);
            HttpRequest request = HttpRequest.newBuilder(URI.create(url + words[1]))
                    .method(words[0], BodyPublishers.noBody())
                    .header("X-Etcd-Cluster-ID", Long.toHexString(cluster))
                    .header("X-Binnacle-Member", Long.toHexString(member))
                    .timeout(Duration.ofMinutes(1))
                    .build();
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }

    @Test
    void strangersAreRefusedAndWithAuthenticationSoArePeersWithoutACertificate(@TempDir Path temp) throws Exception {
        List<String> flags = List.of("--autopilot=full", "--bcrypt-cost=4");
        try (Cluster cluster = Cluster.foundOne(temp, Needs.ourServer(), 1, flags);
                HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            ResponseHeader ids = cluster.client(0).awaitHeader();
            String url = cluster.peerUrl(0);
            Peer member = new Peer(http, url, ids.getClusterId(), ids.getMemberId());
            Peer foreigner = new Peer(http, url, ids.getClusterId() + 1, ids.getMemberId());
            Peer stranger = new Peer(http, url, ids.getClusterId(), ids.getMemberId() + 1);

            for (String route : ROUTES) assertThat(foreigner.ask(route)).startsWith("412 cluster ID mismatch");
            assertThat(stranger.ask(OFFER)).startsWith("403 only a member");
            assertThat(member.ask(OFFER)).startsWith("200 ");
            assertThat(member.ask(PART)).as("a part of no transfer").startsWith("410 ");

            Membership admin = new Membership(cluster, Needs.etcd37());
            for (String line : List.of("user add root:a", "user grant-role root root", "auth enable")) {
                admin.ctl(0, line.split(" ", -1)).output();
            }
            for (String route : ROUTES) assertThat(member.ask(route)).startsWith("403 clients must authenticate");
        }
    }
}
