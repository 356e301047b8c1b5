package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.raft.confchange.ConfChangeType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Each call gets exactly one response, whatever its outcome, and leaves no state behind. */
class EveryCallTest {

    private static final int ROUNDS = Seed.count(40);

    private final long seed = Seed.value();
    private final SimGroup group = new SimGroup(seed);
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

        @Override
        public String toString() {
            return what;
        }
    }

    @Test
    void afterAMixedRunNothingIsLeft() throws Exception {
        group.found("m1", "m2", "m3");
        for (int round = 0; round < ROUNDS; round++) {
            trouble();
            for (SimGroup.Node node : group.running()) {
                for (int at = 0; at < 10; at++) call(node, round);
            }
            group.pass(group.random.nextInt(1500));
        }
        heal();

        group.until("all are answered", () -> calls.stream().allMatch(call -> call.answers > 0));
        group.pass(TimeUnit.SECONDS.toMillis(8)); // completed calls are retained until their deadline at most

        assertThat(calls)
                .as("seed %d", seed)
                .allSatisfy(call -> assertThat(call.answers).as(call.what).isEqualTo(1));
        for (SimGroup.Node node : group.running()) {
            assertThat(node.member().agents().waiting())
                    .as("seed %d: kept by %s", seed, node.name)
                    .isZero();
        }
    }

    @Test
    void aMemberThatStopsAnswersAll() throws Exception {
        group.found("m1", "m2", "m3");
        for (int round = 0; round < ROUNDS; round++) {
            SimGroup.Node stops = group.running().get(group.random.nextInt(3));
            if (group.random.nextBoolean()) cutOff(stops);
            group.pass(group.random.nextInt(1500));
            calls.clear();
            for (int at = 0; at < 20; at++) {
                call(stops, round);
                if (group.random.nextInt(4) == 0) group.pass(group.random.nextInt(5));
            }
            LocalMember member = stops.member();
            stops.stop();

            assertThat(calls)
                    .as("seed %d, round %d", seed, round)
                    .allSatisfy(call -> assertThat(call.answers).as(call.what).isEqualTo(1));
            assertThat(member.agents().waiting())
                    .as("seed %d, round %d", seed, round)
                    .isZero();
            heal();
            group.awaitLeader();
        }
    }

    private void trouble() {
        SimGroup.Node node =
                group.running().get(group.random.nextInt(group.running().size()));
        switch (group.random.nextInt(6)) {
            case 0 -> cutOff(node);
            case 1 -> group.network.heal();
            case 2 -> group.network.faults(0.05, 0.05);
            case 3 -> group.network.faults(0, 0);
            case 4 -> node.stallCommits(true);
            default -> node.stallCommits(false);
        }
    }

    private void cutOff(SimGroup.Node node) {
        long id = node.member().id();
        group.network.cut((from, to) -> from == id || to == id);
    }

    private void heal() throws Exception {
        group.network.heal();
        group.network.faults(0, 0);
        for (SimGroup.Node node : group.nodes.values()) {
            if (node.member == null) {
                node.start();
            } else {
                node.stallCommits(false);
            }
        }
    }

    private void call(SimGroup.Node node, int round) {
        LocalMember member = node.member();
        Called call = new Called(node.name + " in round " + round);
        calls.add(call);
        switch (group.random.nextInt(8)) {
            case 0, 1, 2 ->
                propose(
                        member,
                        call,
                        Kind.PUT,
                        PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("k" + round % 7))
                                .setValue(ByteString.copyFrom(new byte[group.random.nextInt(3000)]))
                                .build()
                                .toByteArray());
            case 3 ->
                propose(
                        member,
                        call,
                        Kind.LEASE_GRANT,
                        LeaseGrantRequest.newBuilder()
                                .setID(1 + group.random.nextInt(1000))
                                .setTTL(2)
                                .build()
                                .toByteArray());
            case 4 ->
                propose(
                        member,
                        call,
                        Kind.COMPACTION,
                        new Compaction(Math.max(1, member.published().kv().revision() - 3), true)
                                .encoded()
                                .toByteArray());
            case 5 -> {
                Member self = group.describe(node);
                member.raft()
                        .proposeConfChange(
                                ConfChangeType.UPDATE_NODE,
                                self.id(),
                                new Member(self.id(), self.peerUrls(), false, "", List.of()).toJson(),
                                Leadership.ANY_TERM,
                                member.clock().nanoTime() + TimeUnit.SECONDS.toNanos(5 + group.random.nextInt(20)),
                                unused -> call.answers++);
            }
            default -> member.raft().readBarrier(call);
        }
    }

    private static void propose(LocalMember member, Called call, Kind kind, byte[] request) {
        member.proposals().propose(kind, Bytes.of(request), Identity.NONE, unused -> call.answers++);
    }
}
