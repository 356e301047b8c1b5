package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Linearizable reads on a network where a read index takes longer than the retry interval. */
class SlowReadIndexTest {

    private static final long LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final SimGroup group = new SimGroup(1);
    private final SimGroup.Node follower;

    SlowReadIndexTest() throws Exception {
        group.network.inOrder();
        group.found("m1", "m2", "m3");
        SimGroup.Put put = group.awaitLeader().put("k", "v");
        group.until("the put", put::done);
        follower = group.running().stream()
                .filter(node -> !node.member().raft().leadership().local())
                .findFirst()
                .orElseThrow();
        group.network.latency(LATENCY_NANOS);
    }

    @Test
    void aResponseToAnEarlierAttemptCompletesTheRound() {
        SimGroup.Read read = follower.read("k");
        group.until("the read", () -> read.done);

        assertThat(read.refusal).isNull();
        assertThat(read.value).isEqualTo("v");
    }

    @Test
    void aResponseToAnEarlierRoundDoesNot() {
        SimGroup.Read first = follower.read("k");
        group.until("the first read", () -> first.done); // its retry is still in flight
        long began = group.time.nanos();

        SimGroup.Read second = follower.read("k");
        group.until("the second read", () -> second.done);

        assertThat(second.refusal).isNull();
        assertThat(group.time.nanos() - began)
                .as("request, heartbeat, its response and the read index")
                .isGreaterThanOrEqualTo(4 * LATENCY_NANOS);
    }
}
