package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.apply.Completion;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A membership change gets a response whatever its outcome, and blocks nothing else. */
class MemberChangesTest {

    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(7);
    /** How long a caller without a deadline waits. */
    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Script script = Script.strict(Seed.value());
    private final List<Outcome> outcomes = new ArrayList<>();

    @Test
    void allOfManyAtATimeAreMadeWhicheverMemberIsAsked() throws Exception {
        script.found(3);
        script.leader();

        for (Host host : script.running()) {
            for (int at = 0; at < 8; at++) update(host, HOUR_NANOS);
        }
        script.until("all are answered", () -> outcomes.size() == 24);

        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isInstanceOf(Outcome.Done.class));
    }

    @Test
    void whatIsLostWithItsLeaderIsGivenUpWhenAnyRequestWouldBe() throws Exception {
        Host old = leaderThatIsCutOff();
        long beganNanos = script.world.now();

        update(old, HOUR_NANOS);
        script.until("another leader", () -> script.leading() != old);
        script.net.heal();
        script.until("it is answered", () -> !outcomes.isEmpty());

        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isInstanceOf(Outcome.Refused.class));
        assertThat(script.world.now() - beganNanos).isBetween(REQUEST_NANOS, REQUEST_NANOS + SECOND);
    }

    @Test
    void writesThatAreLostAfterChangesAreRefusedInTime() throws Exception {
        Host old = leaderThatIsCutOff();

        for (int at = 0; at < 3; at++) update(old, HOUR_NANOS);
        script.run(100 * MILLI);
        CoreCalls.Write put = script.core.put(old, "a", "1");
        long beganNanos = script.world.now();
        script.until("the write is refused", put::done);

        assertThat(put.succeeded()).isFalse();
        assertThat(script.world.now() - beganNanos).isLessThan(REQUEST_NANOS + SECOND);
    }

    @Test
    void withoutALeaderOneWaitsAsLongAsItsCaller() throws Exception {
        script.found(3);
        Host survivor = script.leader();
        for (Host host : script.others(survivor)) host.kill(false);
        script.until("it sees no leader", () -> script.core.leadership(survivor).leader() == 0);

        update(survivor, 3 * REQUEST_NANOS);
        script.run(2 * REQUEST_NANOS);
        assertThat(outcomes).isEmpty();
        script.run(REQUEST_NANOS + 200 * MILLI);
        assertThat(outcomes).containsExactly(new Outcome.Refused(Refusal.DEADLINE_EXCEEDED));

        update(survivor, HOUR_NANOS);
        script.startAll();
        script.until("it is made", () -> outcomes.size() == 2);
        assertThat(outcomes.getLast()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void whatItsCallerHasGivenUpIsNotMadeWhenALeaderComes() throws Exception {
        script.found(3);
        Host survivor = script.leader();
        Member other = script.core.listing(script.others(survivor).getFirst());
        for (Host host : script.others(survivor)) host.kill(false);
        script.until("it sees no leader", () -> script.core.leadership(survivor).leader() == 0);
        boolean[] left = new boolean[1];
        Completion caller = new Completion() {
            @Override
            public void complete(Outcome outcome) {
                outcomes.add(outcome);
            }

            @Override
            public boolean wanted() {
                return !left[0];
            }
        };

        LocalMember member = script.member(survivor);
        long deadline = member.clock().nanoTime() + HOUR_NANOS;
        member.raft()
                .proposeConfChange(ConfChangeType.REMOVE_NODE, other.id(), null, Leadership.ANY_TERM, deadline, caller);
        script.run(SECOND);
        assertThat(outcomes).isEmpty();
        left[0] = true;
        script.startAll();
        script.leader();
        script.core.settle();

        assertThat(outcomes).containsExactly(new Outcome.Refused(Refusal.CANCELED));
        assertThat(script.member(survivor).membership().members()).hasSize(3);
    }

    private Host leaderThatIsCutOff() throws Exception {
        script.found(3);
        Host leader = script.leader();
        script.core.settle();
        script.isolate(leader, true);
        return leader;
    }

    private void update(Host host, long patienceNanos) {
        script.core.update(host, patienceNanos, outcomes::add);
    }
}
