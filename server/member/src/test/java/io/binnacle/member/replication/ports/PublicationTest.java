package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.raft.RaftLimits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A published member with a blank log has lost its data, so a founder with peers must not publish itself early. */
class PublicationTest {

    @Test
    void aFounderThatHasAppliedOnlyItsOwnAdditionDoesNotTakeItselfForAlone() throws Exception {
        SimMember sim = new SimMember();
        RaftLimits oneEntryAtATime = new RaftLimits(1 << 20, 1, 512, 1 << 20);
        MemberLimits wide = MemberLimits.DEFAULT;
        sim.limits = new MemberLimits(
                wide.store(),
                oneEntryAtATime,
                256,
                1 << 20,
                1 << 20,
                1 << 20,
                5000,
                1 << 20,
                wide.indexBytes(),
                1024,
                1024);
        MemberSetup alone = SimMember.setup(10_000);
        List<String> own = List.of(SimMember.PEER_URL);
        var founders = Map.of("m1", own, "m2", List.of("http://127.0.0.1:12004"));
        var cluster = new MemberSetup.Cluster(own, founders, "b", false, 1, false, null);
        LocalMember member = sim.open(
                SimMember.emptyDisk(),
                new MemberSetup(
                        alone.attributes(),
                        cluster,
                        alone.timing(),
                        alone.log(),
                        alone.storage(),
                        alone.apply(),
                        alone.autopilot()));

        member.publish();
        sim.run(() -> member.membership().members().size() == 2);

        assertThat(member.membership().members().getFirst().id())
                .as("the first addition")
                .isEqualTo(member.id());
        assertThat(member.proposals().pendingBytes()).isZero();
    }
}
