package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader of three voters and a learner gets a forwarded renewal, while no Raft message arrives anywhere. */
class ForwarderTest {

    private static final long LEASE = 7;

    @ParameterizedTest
    @CsvSource({
        "follower, 0, true",
        "follower, -1, false",
        "follower, 1, false",
        "learner, 0, false",
        "leader, 0, false",
        "abc, 0, false",
        "no id, 0, false"
    })
    void onlyAnotherVoterInTheLeadersTermConfirmsIt(String named, int termsAhead, boolean renewed) {
        Script script = new Script(65, 3, 10_000);
        Host follower = script.follower();
        Host learner = script.grow(true);
        Host leader = script.leader();
        script.api.grant(leader, LEASE, 60);
        String id = switch (named) {
            case "follower" -> Member.hex(script.id(follower));
            case "learner" -> Member.hex(script.id(learner));
            case "leader" -> Member.hex(script.id(leader));
            default -> named;
        };
        String term = Member.hex(script.leadership(leader).term() + termsAhead);
        script.net.overrides.drops = _ -> true;

        List<PeerAnswer> answers = new ArrayList<>();
        script.net
                .calls(follower, () -> false)
                .call(
                        List.of(Setups.peerUrl(leader.number())),
                        "POST",
                        "/binnacle/renewals",
                        Metadata.of("Binnacle-Forwarder", id + " " + term),
                        Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(LEASE).array()),
                        20 * SECOND,
                        answers::add);
        script.until("it answers", () -> !answers.isEmpty());

        assertThat(answers.getFirst())
                .isInstanceOfSatisfying(
                        PeerAnswer.Answered.class,
                        answer -> assertThat(answer.body().longAt(Long.BYTES)).isEqualTo(renewed ? 60 : -1));
    }
}
