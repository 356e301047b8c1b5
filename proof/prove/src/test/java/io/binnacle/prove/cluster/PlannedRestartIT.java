package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that is told to stop fails no write that its followers forward in time, and waits for no watch. */
@LongTest
final class PlannedRestartIT {

    @Test
    void aLeaderStopsWithoutFailingAWrite(@TempDir Path temp) throws Exception {
        ServerCommand server = Needs.ourServer();
        try (Cluster cluster = Cluster.found(temp, Collections.nCopies(3, server), List.of())) {
            for (int round = 0; round < 4; round++) {
                int leader = cluster.awaitLeader();
                cluster.client(leader).awaitReads();
                OpenCall watch = cluster.client(leader).open("/etcdserverpb.Watch/Watch");
                watch.send(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Kv.bytes("k")))
                        .build()
                        .toByteArray());
                assertThat(watch.receive(Duration.ofMinutes(1))).isInstanceOf(Outcome.Message.class);
                List<String> followers = new ArrayList<>(cluster.addresses());
                followers.remove(leader);
                try (SteadyWriters writers = new SteadyWriters(followers, 16, Duration.ofSeconds(20))) {
                    writers.awaitMore(200, Duration.ofMinutes(1));
                    cluster.process(leader).handle().destroy();
                    assertThat(cluster.process(leader).awaitExit(Duration.ofSeconds(6)))
                            .as("an exit before the request timeout")
                            .isNotNull();
                    writers.awaitMore(200, Duration.ofMinutes(1));
                    writers.stop();
                    assertThat(writers.retries()).as("failed writes").isZero();
                }
                cluster.stop(leader);
                cluster.start(leader, server);
            }
        }
    }
}
