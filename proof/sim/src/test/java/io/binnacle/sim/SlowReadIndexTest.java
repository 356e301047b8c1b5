package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.sim.world.Host;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Linearizable reads on a network where a read index takes longer than the retry interval. */
class SlowReadIndexTest {

    private static final long LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Script script = Script.strict(1);
    private final Host follower;

    SlowReadIndexTest() throws Exception {
        script.found(3);
        CoreCalls.Write put = script.core.put(script.leader(), "k", "v");
        script.until("the put", put::done);
        follower = script.follower();
        script.net.overrides.latencyNanos = LATENCY_NANOS;
    }

    @Test
    void aResponseToAnEarlierAttemptCompletesTheRound() {
        CoreCalls.Read read = script.core.read(follower, "k");
        script.until("the read", () -> read.done);

        assertThat(read.refusal).isNull();
        assertThat(read.value).isEqualTo("v");
    }

    @Test
    void aResponseToAnEarlierRoundDoesNot() {
        CoreCalls.Read first = script.core.read(follower, "k");
        script.until("the first read", () -> first.done); // its retry is still in flight
        long began = script.world.now();

        CoreCalls.Read second = script.core.read(follower, "k");
        script.until("the second read", () -> second.done);

        assertThat(second.refusal).isNull();
        assertThat(script.world.now() - began)
                .as("request, heartbeat, its response and the read index")
                .isGreaterThanOrEqualTo(4 * LATENCY_NANOS);
    }
}
