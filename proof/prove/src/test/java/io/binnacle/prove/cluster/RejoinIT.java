package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Members that come back by themselves, on real processes. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@LongTest
class RejoinIT {

    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    private static final List<String> FLAGS = List.of(
            "--autopilot=full",
            "--autopilot-patience=1s",
            "--heartbeat-interval=50",
            "--election-timeout=500",
            "--strict-reconfig-check=false",
            "--feature-gates=InitialCorruptCheck=true");

    @TempDir
    Path temp;

    @Test
    void aWipedFounderAndTheSuccessorOfADeadMemberBecomeVotersAndNothingIsLost() throws Exception {
        ServerCommand ours = Needs.ourServer();
        try (Cluster cluster = Cluster.foundOne(temp, ours, 3, FLAGS)) {
            Membership membership = new Membership(cluster, Needs.etcd37());
            for (int member = 1; member < 3; member++) cluster.join(member, ours, membership.add(0, member, false));
            try (SteadyWriters writers = new SteadyWriters(cluster.addresses(), 2, Duration.ofSeconds(1))) {
                Waiting.until("50 writes", WAIT_MAX, () -> writers.acknowledged() >= 50);

                long founder = lose(cluster, 0);
                cluster.start(0, ours);
                awaitVoteInPlaceOf(cluster, 0, founder);
                assertThat(cluster.process(0).log().contains("calls it as a peer"))
                        .isTrue();

                long dead = lose(cluster, 2);
                cluster.move(2);
                cluster.join(2, ours, "m1=" + cluster.peerUrl(1) + ",m2=" + cluster.peerUrl(2));
                awaitVoteInPlaceOf(cluster, 2, dead);

                cluster.kill(1);
                cluster.kill(0);
                cluster.start(0, ours);
                writers.stop();
                assertThat(writers.lost(cluster.client(0))).isEmpty();
            }
        }
    }

    private static long lose(Cluster cluster, int member) throws Exception {
        long id = status(cluster, member).getHeader().getMemberId();
        cluster.kill(member);
        cluster.wipe(member);
        return id;
    }

    private static void awaitVoteInPlaceOf(Cluster cluster, int member, long old) {
        Waiting.until(
                "m" + member + " to vote",
                WAIT_MAX,
                () -> !status(cluster, member).getIsLearner());
        assertThat(status(cluster, member).getHeader().getMemberId()).isNotEqualTo(old);
    }

    private static StatusResponse status(Cluster cluster, int member) {
        return EtcdClient.await("a status", cluster.client(member)::status);
    }
}
