package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.ProxyProcess;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many renewals on one stream through a follower, under leaders of both kinds and behind the gRPC proxy. */
final class RenewalsIT {
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    private static final int LEASES = 20;
    /** More than a stream may have under way. */
    private static final int RENEWALS = 1500;

    private static final int OUR_FOLLOWER = 0;
    private static final int OURS = 1;
    private static final int ETCD = 2;

    @Test
    void aBurstOfRenewalsIsAnsweredInOrderWhoeverLeads(@TempDir Path temp) throws Exception {
        ServerCommand ours = Needs.ourServer();
        try (Cluster cluster =
                Cluster.found(temp, List.of(ours, ours, Needs.etcd37().server()), List.of())) {
            cluster.lead(ETCD);
            EtcdClient client = cluster.client(OUR_FOLLOWER);
            for (long id = 1; id <= LEASES; id++) {
                long lease = id;
                EtcdClient.await("a grant", () -> client.grant(lease, ttlOf(lease)));
            }
            renewAll(client);

            cluster.lead(OURS);
            renewAll(client);
            renewAll(cluster.client(ETCD));
            try (ProxyProcess proxy = ProxyProcess.start(ours, cluster.address(OUR_FOLLOWER));
                    EtcdClient behind = new EtcdClient(proxy.address(), "")) {
                renewAll(behind);
            }
        }
    }

    /** Each lease has a TTL of its own, and the one after the last was never granted. */
    private static long ttlOf(long id) {
        return id > LEASES ? 0 : 600 + id;
    }

    private static long idAt(int position) {
        return position % (LEASES + 1) + 1L;
    }

    private static void renewAll(EtcdClient client) throws Exception {
        OpenCall call = client.renewals();
        for (int at = 0; at < RENEWALS; at++) {
            call.send(Kv.renewal(idAt(at)));
        }
        call.halfClose();
        for (int at = 0; at < RENEWALS; at++) {
            var response = call.message(LeaseKeepAliveResponse.parser(), WAIT_MAX);
            assertThat(response.getID()).isEqualTo(idAt(at));
            assertThat(response.getTTL()).isEqualTo(ttlOf(idAt(at)));
        }
        assertThat(call.receive(WAIT_MAX)).isEqualTo(new Outcome.End(0, ""));
    }
}
