package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import io.binnacle.prove.wire.RawCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that is told to stop fails no write and applies none twice, and waits for no watch. */
@LongTest
@Covers(
        seconds = 40,
        paths = {"cluster/LeadershipHandover", "consensus/Departure", "etcd/Server.java"})
final class PlannedRestartIT {

    private static final Duration WAIT_MAX = Duration.ofMinutes(1);
    /** A busy machine must cost no leader and no connection. */
    private static final List<String> PATIENT =
            List.of("--election-timeout=5000", "--raft-read-timeout=30s", "--raft-write-timeout=30s");

    @Test
    void leadersStopInTurnWithoutFailingAWrite(@TempDir Path temp) throws Exception {
        ServerCommand server = Needs.ourServer();
        try (Cluster cluster = Cluster.found(temp, Collections.nCopies(3, server), PATIENT)) {
            for (int round = 0; round < 4; round++) {
                int leader = cluster.awaitLeader();
                cluster.client(leader).awaitReads();
                cluster.client(leader).awaitWatch(Kv.watch("k"));
                try (Writers writers = new Writers(cluster, leader, "round" + round)) {
                    writers.awaitMore();
                    cluster.process(leader).handle().destroy();
                    assertThat(cluster.process(leader).awaitExit(Duration.ofSeconds(12)))
                            .as("an exit before the request timeout")
                            .isNotNull();
                    writers.assertEachAppliedOnce();
                }
                cluster.stop(leader);
                cluster.start(leader, server);
            }
        }
    }

    @Test
    void aLeaderWaitsForAPausedEtcdAndForNoLonger(@TempDir Path temp) throws Exception {
        List<ServerCommand> servers =
                List.of(Needs.ourServer(), Needs.ourServer(), Needs.etcd37().server());
        try (Cluster cluster = Cluster.found(temp, servers, PATIENT)) {
            cluster.lead(0);
            ServerProcess leader = cluster.process(0);
            try (Writers writers = new Writers(cluster, 0, "k")) {
                writers.awaitMore();
                cluster.process(2).pause();
                cluster.client(0).awaitPut("past", "the paused member"); // so the other is the heir
                leader.handle().destroy();
                leader.log().await("leadership transfer finished");
                assertThat(leader.awaitExit(Duration.ofMillis(500))).isNull();
                cluster.process(2).resume();
                assertThat(leader.awaitExit(Duration.ofMillis(3500)))
                        .as("an exit on etcd's answer, before the five seconds are over")
                        .isNotNull();
                writers.assertEachAppliedOnce();
            }
        }
    }

    /** Puts one key through each follower every 20 ms, without waiting for the answers. */
    private static final class Writers implements AutoCloseable {
        private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
        private final List<RawCalls> followers = new ArrayList<>();
        private final Queue<OpenCall> calls = new ConcurrentLinkedQueue<>();
        private final Cluster cluster;
        private final List<Integer> members;
        private final String key;

        Writers(Cluster cluster, int leader, String key) {
            this.cluster = cluster;
            this.members = List.of((leader + 1) % 3, (leader + 2) % 3);
            this.key = key;
            for (int member : members) followers.add(new RawCalls(cluster.address(member)));
            byte[] put = Kv.put(key, "v").build().toByteArray();
            Runnable write = () -> followers.forEach(follower ->
                    calls.add(follower.start("/etcdserverpb.KV/Put", put, Map.of("hasleader", "true"), WAIT_MAX)));
            var _ = pace.scheduleAtFixedRate(write, 0, 20, TimeUnit.MILLISECONDS);
        }

        /** Waits until both followers have applied more of the puts. */
        void awaitMore() {
            int enough = calls.size() + 50;
            for (int member : members) Waiting.until("more puts", WAIT_MAX, () -> applied(member) >= enough);
        }

        private long applied(int member) {
            RangeResponse found = cluster.client(member).awaitGet(key);
            return found.getKvsCount() == 0 ? 0 : found.getKvs(0).getVersion();
        }

        void assertEachAppliedOnce() {
            awaitMore();
            pace.close();
            assertThat(calls.stream().map(call -> RawCalls.answer(call, WAIT_MAX)))
                    .filteredOn(outcome -> !(outcome instanceof Outcome.Message))
                    .isEmpty();
            assertThat(applied(members.getFirst())).isEqualTo(calls.size());
        }

        @Override
        public void close() {
            pace.close();
            followers.forEach(RawCalls::close);
        }
    }
}
