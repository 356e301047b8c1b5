package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.sim.world.Host;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/**
 * Linearizable reads see every acknowledged write. A sole voter serves them locally, but another current or former
 * member may already have acknowledged one.
 */
class LinearizableReadsTest {

    private static final long FAR_NANOS = 200 * MILLI;

    private final long seed = Seed.value();
    private final Script script = Script.strict(seed);

    @Test
    void aVoterThatIsLeftOfTwoReadsWhatTheOtherHadAcknowledged() throws Exception {
        script.net.overrides.latencyNanos = 5 * MILLI;
        Host leaves = script.found(2);
        script.core.settle();
        Host stays = script.others(leaves).getFirst();
        long id = script.id(leaves);

        RaftNode old = script.core.raft(leaves);
        long last = old.lastIndex();
        script.core.appendOwnRemoval(leaves);
        script.until("its removal is in the log", () -> old.lastIndex() > last);
        CoreCalls.Write put = script.core.put(leaves, "k", "new");
        script.until(
                "the other has applied it",
                () -> script.member(stays).membership().removed().contains(id));
        withoutApply(
                stays,
                "it leads alone",
                () -> script.leadership(stays).local()
                        && script.leadership(stays).soleVoter());
        CoreCalls.Read read = script.core.read(stays, "k");
        boolean atOnce = read.done;
        stays.resume();
        script.until("both are answered", () -> read.done && put.done());

        assertThat(put.succeeded()).isTrue();
        assertThat(atOnce)
                .as("seed %d: what is committed is not applied yet", seed)
                .isFalse();
        assertThat(read.value).isEqualTo("new");
        script.until("it reads by itself", () -> script.core.read(stays, "k").done);
    }

    @Test
    void aVoterThatPromotesALearnerReadsWhatThatOneHasAcknowledged() throws Exception {
        Host alone = script.found(1);
        long id = 0x2222;

        script.core.change(alone, ConfChangeType.ADD_LEARNER_NODE, id, CoreCalls.learner(id, 2));
        Host joined = script.join();
        script.awaitReady();
        script.core.settle();
        assertThat(script.core.read(alone, "k").done)
                .as("with a learner beside it")
                .isTrue();

        script.core.awaitMatch(id);
        script.core.proposeChange(alone, ConfChangeType.ADD_NODE, id, CoreCalls.promotion(id));
        withoutApply(
                alone,
                "the other has a vote",
                () -> !script.core.listing(joined).learner());
        CoreCalls.Write put = script.core.put(joined, "k", "new");
        withoutApply(alone, "the other has answered", put::done);
        assertThat(put.succeeded()).isTrue();
        CoreCalls.Read read = script.core.read(alone, "k");
        alone.resume();
        script.until("the read is answered", () -> read.done);

        assertThat(read.value).isEqualTo("new");
    }

    /** Runs everything except one member's apply loop, and leaves that loop stalled. */
    private void withoutApply(Host host, String what, BooleanSupplier done) {
        script.core.stall(host, "apply", 600 * SECOND);
        script.until(what, done);
    }

    @Test
    void aFollowerOfThreeReadsInOneRoundTrip() throws Exception {
        Host follower = farFollower(3);
        script.run(2 * SECOND);
        long began = script.world.now();

        CoreCalls.Read read = script.core.read(follower, "k");
        script.until("the read", () -> read.done);

        assertThat(read.value).isEqualTo("v");
        assertThat(script.world.now() - began).isLessThan(3 * FAR_NANOS);
    }

    /** With five voters, a read index then takes longer than the retry interval. */
    private Host farFollower(int voters) throws Exception {
        script.found(voters);
        script.put(script.leader(), "k", "v");
        script.net.overrides.latencyNanos = FAR_NANOS;
        return script.follower();
    }

    @Test
    void aResponseToAnEarlierAttemptCompletesTheRound() throws Exception {
        CoreCalls.Read read = script.core.read(farFollower(5), "k");
        script.until("the read", () -> read.done);

        assertThat(read.refusal).isNull();
        assertThat(read.value).isEqualTo("v");
    }

    @Test
    void aResponseToAnEarlierRoundDoesNot() throws Exception {
        Host follower = farFollower(5);
        CoreCalls.Read first = script.core.read(follower, "k");
        script.until("the first read", () -> first.done); // its retry is still in flight
        long began = script.world.now();

        CoreCalls.Read second = script.core.read(follower, "k");
        script.until("the second read", () -> second.done);

        assertThat(second.refusal).isNull();
        assertThat(script.world.now() - began)
                .as("request, heartbeat, its response and the read index")
                .isGreaterThanOrEqualTo(4 * FAR_NANOS);
    }
}
