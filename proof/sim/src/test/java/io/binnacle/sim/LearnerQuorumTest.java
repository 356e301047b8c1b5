package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a learner has stored counts for no quorum. */
class LearnerQuorumTest {

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    @Test
    void aLeaderThatReachesOnlyALearnerCommitsNothing() throws IOException {
        Script script = new Script(1, 2, 10_000);
        script.run(6 * Script.SECOND); // connections count only after 5 s
        Host leader = script.leader();
        Host voter = script.follower();
        MemberAddRequest add = MemberAddRequest.newBuilder()
                .addPeerURLs(Setups.peerUrl(3))
                .setIsLearner(true)
                .build();
        script.must(leader, "Cluster/MemberAdd", add, MemberAddResponse.parser());
        Host learner = new Host(script.world, 3, script.net, script);
        script.hosts.add(learner);
        Map<String, List<String>> cluster = new TreeMap<>();
        for (Host host : script.hosts) cluster.put("m" + host.number(), List.of(Setups.peerUrl(host.number())));
        script.start(learner, cluster, true);
        script.awaitReady();

        script.isolate(voter, true);
        PutRequest put = PutRequest.newBuilder().setKey(Script.utf8("k")).build();
        assertThat(script.ask(leader, "KV/Put", put, PutResponse.parser()))
                .as("a put without a quorum")
                .isInstanceOf(Rpc.Failed.class);
    }
}
