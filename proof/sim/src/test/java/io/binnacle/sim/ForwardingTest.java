package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.setup.MemberLimits;
import io.binnacle.mvcc.StoreLimits;
import io.binnacle.raft.MessageType;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Forwarded proposals never keep votes, heartbeats and appends from a member. */
class ForwardingTest {

    private static final int INBOX_BYTES = 32 << 10;

    private final Script script = Script.strict(Seed.value());

    @Test
    void aMemberWhoseInboxIsFullOfProposalsTakesPartInAnElection() throws Exception {
        var limits = new MemberLimits(StoreLimits.DEFAULT, 256, 1 << 20, INBOX_BYTES, 5000, 1 << 30, 1 << 30);
        script.found(2, host -> host.bounds(Bounds.WIDE.with(limits)));
        Host old = script.leader();
        Host follower = script.follower();
        script.net.overrides.drops = message -> message.to() == script.id(old) && message.type() != MessageType.PROP;
        script.until("it steps down", () -> script.leading() == null);
        CoreCalls.Write large = script.core.put(follower, "large", "x".repeat(2 * INBOX_BYTES));
        script.run(100 * Script.MILLI);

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
}
