package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.prove.Needs;
import io.binnacle.prove.wire.Exchange;
import io.binnacle.prove.wire.Http1;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The autopilot's peer routes give out the database and change members, so they are for this cluster's peers alone. */
class PeerGuardIT {

    private static final String OFFER = "POST /binnacle/database/offer";
    private static final String PART = "GET /binnacle/database/part";
    private static final List<String> ROUTES =
            List.of(OFFER, PART, "POST /binnacle/database/end", "POST /binnacle/membership");

    private record Peer(int port, long cluster, long member) {
        String ask(String route) throws IOException {
            String[] words = route.split(" ", -1);
            var ids = Map.of(
                    "X-Etcd-Cluster-ID",
                    Long.toHexString(cluster),
                    "X-Binnacle-Member",
                    Long.toHexString(member),
                    "X-Binnacle-Secret",
                    "0123456789abcdef");
            Exchange answer = Http1.exchange(port, words[0], words[1], ids, new byte[0]);
            return answer.status() + " " + answer.text();
        }
    }

    @Test
    void strangersAreRefusedAndWithAuthenticationSoArePeersWithoutACertificate(@TempDir Path temp) throws Exception {
        List<String> flags = List.of("--autopilot=full", "--bcrypt-cost=4");
        try (Cluster cluster = Cluster.foundOne(temp, Needs.ourServer(), 1, flags)) {
            ResponseHeader ids = cluster.client(0).awaitHeader();
            int port = cluster.setup(0).peerPort();
            Peer member = new Peer(port, ids.getClusterId(), ids.getMemberId());
            Peer foreigner = new Peer(port, ids.getClusterId() + 1, ids.getMemberId());
            Peer stranger = new Peer(port, ids.getClusterId(), ids.getMemberId() + 1);

            for (String route : ROUTES) assertThat(foreigner.ask(route)).startsWith("412 cluster ID mismatch");
            assertThat(stranger.ask(OFFER)).startsWith("403 only a member");
            assertThat(member.ask(OFFER))
                    .as("in a member's name")
                    .startsWith("403 ")
                    .contains("must confirm");
            assertThat(member.ask(PART)).as("a part of no transfer").startsWith("410 ");

            cluster.client(0).requireLogins("a");
            for (String route : ROUTES) assertThat(member.ask(route)).startsWith("403 clients must authenticate");
        }
    }
}
