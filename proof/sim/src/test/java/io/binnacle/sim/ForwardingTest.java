package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.raft.MessageType;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Forwarded proposals fit the leader's inbox, and never keep votes, heartbeats and appends from a member. */
class ForwardingTest {

    private static final int INBOX_BYTES = 32 << 10;
    private static final int WINDOW_BYTES = 64 << 10;

    private final Script script = Script.strict(Seed.value());

    @Test
    void aMemberWhoseInboxIsFullOfProposalsTakesPartInAnElection() throws Exception {
        Host old = found(2, INBOX_BYTES);
        Host follower = script.follower();
        script.net.overrides.drops = message -> message.to() == script.id(old) && message.type() != MessageType.PROP;
        script.until("it steps down", () -> script.leading() == null);
        CoreCalls.Write large = script.core.put(follower, "large", "x".repeat(2 * INBOX_BYTES));
        script.run(100 * MILLI);

        script.net.overrides.drops = _ -> false;
        script.run(5 * SECOND);

        assertThat(script.leading()).as("the leader").isNotNull();
        assertThat(large.succeeded()).isTrue();
    }

    @Test
    void aFollowerForwardsWhatHasWaitedInMessagesOfAboutAMebibyte() throws Exception {
        script.found(3);
        Host follower = script.follower();
        List<Long> sizes = new ArrayList<>();
        script.net.overrides.drops = message -> {
            if (message.type() == MessageType.PROP) sizes.add(message.entries().dataBytes());
            return false;
        };

        script.core.putAll(follower, 30, "x".repeat(100_000));

        assertThat(sizes).hasSize(3).allMatch(size -> size < (1 << 20) + 101_000);
    }

    @Test
    void aLeaderThatPausesLosesNoPutOfABurstThroughAllFollowers() {
        Host leader = found(5, WINDOW_BYTES);
        leader.pause(300 * MILLI);
        List<CoreCalls.Write> puts = new ArrayList<>();
        for (int put = 0; put < 20; put++) {
            for (Host follower : script.others(leader)) puts.add(script.core.put(follower, "k", "x".repeat(5000)));
            script.run(MILLI);
        }

        script.until("all puts are answered", () -> puts.stream().allMatch(CoreCalls.Write::done));

        assertThat(puts).as("the puts").allMatch(CoreCalls.Write::succeeded);
    }

    @Test
    void aLostProposalHoldsUpTheNextForAnElectionTimeoutAtMost() {
        found(3, WINDOW_BYTES);
        Host follower = script.follower();
        loseALargePut(follower);

        CoreCalls.Write next = script.core.put(follower, "next", "v");
        script.run(SECOND + 200 * MILLI);

        assertThat(next.succeeded()).as("the next put").isTrue();
    }

    @Test
    void aProposalThatWasLostInAnEarlierTermHoldsUpNothing() {
        found(3, WINDOW_BYTES);
        Host follower = script.follower();
        loseALargePut(follower);
        script.lead(script.others(follower, script.leader()).getFirst());

        CoreCalls.Write next = script.core.put(follower, "next", "v");
        script.run(200 * MILLI);

        assertThat(next.succeeded()).as("the next put").isTrue();
    }

    private Host found(int members, int inboxBytes) {
        script.found(members, host -> host.bounds = Bounds.of(inboxBytes, 1 << 30, 1 << 30));
        script.run(SECOND);
        return script.leader();
    }

    private void loseALargePut(Host follower) {
        script.net.overrides.drops = message -> message.type() == MessageType.PROP;
        script.core.put(follower, "lost", "x".repeat(WINDOW_BYTES));
        script.run(50 * MILLI);
        script.net.overrides.drops = _ -> false;
    }
}
