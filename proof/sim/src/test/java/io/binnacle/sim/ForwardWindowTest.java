package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.setup.MemberLimits;
import io.binnacle.mvcc.StoreLimits;
import io.binnacle.raft.MessageType;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Followers forward no more than the leader's inbox holds. */
class ForwardWindowTest {

    private static final int INBOX_BYTES = 64 << 10;
    private static final String LARGE = "x".repeat(INBOX_BYTES);

    private final Script script = Script.strict(Seed.value());

    @Test
    void aLeaderThatPausesLosesNoPutOfABurstThroughAllFollowers() throws IOException {
        found(5);
        Host leader = script.leader();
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
    void aLostProposalHoldsUpTheNextForAnElectionTimeoutAtMost() throws IOException {
        found(3);
        Host follower = script.follower();
        loseALargePut(follower);

        CoreCalls.Write next = script.core.put(follower, "next", "v");
        script.run(SECOND + 200 * MILLI);

        assertThat(next.succeeded()).as("the next put").isTrue();
    }

    @Test
    void aProposalThatWasLostInAnEarlierTermHoldsUpNothing() throws IOException {
        found(3);
        Host follower = script.follower();
        loseALargePut(follower);
        script.lead(script.others(follower, script.leader()).getFirst());

        CoreCalls.Write next = script.core.put(follower, "next", "v");
        script.run(200 * MILLI);

        assertThat(next.succeeded()).as("the next put").isTrue();
    }

    private void found(int members) throws IOException {
        var limits = new MemberLimits(StoreLimits.DEFAULT, 256, 1 << 20, INBOX_BYTES, 5000, 1 << 30, 1 << 30);
        script.found(members, host -> host.bounds(Bounds.WIDE.with(limits)));
        script.run(SECOND);
    }

    private void loseALargePut(Host follower) {
        script.net.overrides.drops = message -> message.type() == MessageType.PROP;
        script.core.put(follower, "lost", LARGE);
        script.run(50 * MILLI);
        script.net.overrides.drops = _ -> false;
    }
}
