package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.putOf;
import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.base.Seed;
import io.binnacle.member.replication.consensus.LinearizableRead;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Each call gets exactly one response, whatever its outcome, and leaves no state behind. */
class EveryCallTest {

    private static final int ROUNDS = Seed.count(40);

    private final long seed = Seed.value();
    private final Script script = Script.strict(seed);
    private final SplittableRandom random = script.world.stream("test");
    private final List<Called> calls = new ArrayList<>();

    private static final class Called implements LinearizableRead {
        final String what;
        int answers;

        Called(String what) {
            this.what = what;
        }

        @Override
        public void ready() {
            answers++;
        }

        @Override
        public void refused(Refusal why) {
            answers++;
        }
    }

    @Test
    void afterAMixedRunNothingIsLeft() throws Exception {
        script.found(3);
        for (int round = 0; round < ROUNDS; round++) {
            trouble();
            for (Host host : script.running()) {
                for (int at = 0; at < 10; at++) call(host, round);
            }
            script.run(random.nextInt(1500) * MILLI);
        }
        heal();

        script.until("all are answered", () -> calls.stream().allMatch(call -> call.answers > 0));
        script.run(8 * SECOND); // completed calls are retained until their deadline at most

        assertEachWasAnsweredOnce();
        for (Host host : script.running()) {
            assertThat(script.member(host).agents().waiting())
                    .as("seed %d: kept by %s", seed, "m" + host.number())
                    .isZero();
        }
    }

    @Test
    void aMemberThatStopsAnswersAll() throws Exception {
        script.found(3);
        for (int round = 0; round < ROUNDS; round++) {
            Host stops = script.running().get(random.nextInt(3));
            if (random.nextBoolean()) cutOff(stops);
            script.run(random.nextInt(1500) * MILLI);
            calls.clear();
            for (int at = 0; at < 20; at++) {
                call(stops, round);
                if (random.nextInt(4) == 0) script.run(random.nextInt(5) * MILLI);
            }
            LocalMember member = script.member(stops);
            stops.stop();

            assertEachWasAnsweredOnce();
            assertThat(member.agents().waiting())
                    .as("seed %d, round %d", seed, round)
                    .isZero();
            heal();
            script.leader();
        }
    }

    private void assertEachWasAnsweredOnce() {
        for (Called call : calls)
            assertThat(call.answers).as("seed %d: %s", seed, call.what).isOne();
    }

    private void trouble() {
        Host host = script.running().get(random.nextInt(script.running().size()));
        switch (random.nextInt(6)) {
            case 0 -> cutOff(host);
            case 1 -> script.hosts.forEach(each -> script.isolate(each, false));
            case 2 -> script.net.unreliable(0.05);
            case 3 -> script.net.unreliable(0);
            case 4 -> script.core.stallCommits(host);
            default -> host.resume();
        }
    }

    /** Only one member is cut off at a time. */
    private void cutOff(Host host) {
        script.hosts.forEach(each -> script.isolate(each, false));
        script.isolate(host, true);
    }

    private void heal() {
        script.net.heal();
        script.hosts.forEach(Host::resume);
        script.startAll();
    }

    private void call(Host host, int round) {
        LocalMember member = script.member(host);
        Called call = new Called("m" + host.number() + " in round " + round);
        calls.add(call);
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> propose(host, call, putOf("k" + round % 7, "x".repeat(random.nextInt(3000))).toBuilder());
            case 3 -> {
                var grant = LeaseGrantRequest.newBuilder().setID(1 + random.nextInt(1000));
                propose(host, call, grant.setTTL(2));
            }
            case 4 -> {
                long revision = Math.max(1, member.published().kv().revision() - 3);
                var compaction = CompactionRequest.newBuilder().setRevision(revision);
                propose(host, call, compaction.setPhysical(true));
            }
            case 5 -> script.core.update(host, (5 + random.nextInt(20)) * SECOND, _ -> call.answers++);
            default -> member.raft().readBarrier(call);
        }
    }

    private void propose(Host host, Called call, MessageLite.Builder request) {
        script.core.propose(host, request, Identity.NONE, _ -> call.answers++);
    }
}
