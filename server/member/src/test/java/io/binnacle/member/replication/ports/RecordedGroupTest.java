package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.backend.BackendConfig;
import io.binnacle.base.SharedFolder;
import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.Waker;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.startup.MemberStart;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.wal.WalConfig;
import io.binnacle.wal.WalReading;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests data directories of real etcd members, without their peers. */
class RecordedGroupTest {

    @TempDir
    private @Nullable Path folder;

    private final SimTime time = new SimTime();
    private final List<Exception> failures = new ArrayList<>();
    private final SimClock clock = new SimClock(time, 1_700_000_000_000L);
    private final List<Agent> agents = new ArrayList<>();

    @Test
    void everyMemberOfARecordedClusterStartsFromItsDirectory() throws Exception {
        int started = 0;
        for (Path recorded : SharedFolder.dataDirectories()) {
            String name = recorded.getFileName().toString();
            if (!name.startsWith("cluster-") && !name.startsWith("snapshot-")) continue;
            JsonNode manifest = SharedFolder.json(recorded.resolve("manifest.json"));
            LocalMember member = start(restored(recorded), false);
            assertThat(Member.hex(member.id()))
                    .as(name)
                    .isEqualTo(manifest.get("memberId").asText());
            assertThat(Member.hex(member.clusterId()))
                    .as(name)
                    .isEqualTo(manifest.get("clusterId").asText());
            assertThat(member.membership().members()).as(name).hasSameSizeAs(manifest.get("members"));
            assertHash(member, manifest, name);
            long end = time.nanos() + TimeUnit.SECONDS.toNanos(3);
            runUntil(() -> time.nanos() >= end);
            assertThat(failures).as(name).isEmpty();
            assertThat(member.raft().leadership().local()).as(name).isFalse();
            stop(member);
            started++;
        }
        System.out.println("recorded members started: " + started);
        assertThat(started).isGreaterThanOrEqualTo(18);
    }

    @Test
    void aMemberThatIsForcedToBeAloneDropsTheOthersAsEtcdDoes() throws Exception {
        Path data = restored(SharedFolder.etcd("data/cluster-3.7-a"));
        LocalMember member = start(data, true);
        runUntil(member.health()::isReady);
        List<Outcome> outcomes = new ArrayList<>();
        member.proposals().propose(Kind.PUT, SimMember.put("alone", "again"), Identity.NONE, outcomes::add);
        runUntil(() -> !outcomes.isEmpty());

        assertThat(failures).isEmpty();
        JsonNode manifest = SharedFolder.json(SharedFolder.etcd("data/force-new-cluster-3.7/manifest.json"));
        assertThat(outcomes.getFirst()).isInstanceOf(Outcome.Done.class);
        assertThat(member.membership().members())
                .extracting(one -> Member.hex(one.id()))
                .containsExactly(manifest.get("memberId").asText());
        assertThat(member.membership().removed())
                .extracting(Member::hex)
                .containsExactlyInAnyOrderElementsOf(manifest.get("removedMembers")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList());
        stop(member);
        assertSameRemovals(data);
        LocalMember again = start(data, false);
        runUntil(again.health()::isReady);
        assertThat(again.membership().members()).hasSize(1);
        stop(again);
    }

    private static void assertSameRemovals(Path data) throws Exception {
        JsonNode before = SharedFolder.json(SharedFolder.etcd("data/cluster-3.7-a/manifest.json"));
        long first = before.at("/lastHardState/commit").asLong() + 1;
        List<String> theirs = new ArrayList<>();
        for (JsonNode segment : SharedFolder.json(SharedFolder.etcd("data/force-new-cluster-3.7/wal.json"))) {
            for (JsonNode record : segment.get("records")) {
                long index = record.path("entry").path("index").asLong(0);
                if (index == first || index == first + 1) {
                    theirs.add(record.get("entry").get("data").asText());
                }
            }
        }
        List<String> ours = new ArrayList<>();
        SystemDisk disk = new SystemDisk();
        List<WalSnapshot> snapshots = WalReading.validSnapshots(disk, data.resolve("member/wal"));
        for (Entry entry : WalReading.readOnly(disk, data.resolve("member/wal"), snapshots.getFirst())
                .entries()) {
            if (entry.index() != first && entry.index() != first + 1) continue;
            assertThat(entry.term()).isEqualTo(before.at("/lastHardState/term").asLong());
            ours.add(HexFormat.of()
                    .formatHex(java.util.Objects.requireNonNull(entry.data()).toByteArray()));
        }
        assertThat(ours).hasSize(2).isEqualTo(theirs);
    }

    private static void assertHash(LocalMember member, JsonNode manifest, String name) {
        Published now = member.database().hold();
        try {
            assertThat(now.kv().revision())
                    .as(name)
                    .isEqualTo(manifest.get("currentRevision").asLong());
            JsonNode recorded = manifest.get("hashKVLatest");
            if (recorded == null) return;
            HashAnswer answer =
                    member.database().store().hash(now.kv(), recorded.get("rev").asLong());
            assertThat(((HashAnswer.Hash) answer).hash()).as(name).isEqualTo((int)
                    recorded.get("hash").asLong());
        } finally {
            now.kv().release();
        }
    }

    private Path restored(Path recorded) throws Exception {
        Path copy = java.util.Objects.requireNonNull(folder).resolve(recorded.getFileName());
        SharedFolder.restore(recorded, "", copy);
        return copy;
    }

    private LocalMember start(Path data, boolean forced) throws Exception {
        MemberSetup usual = SimMember.setup(10_000);
        MemberSetup setup = new MemberSetup(
                new MemberSetup.Attributes("a", List.of("http://127.0.0.1:12001"), false),
                new MemberSetup.Cluster(List.of(), Map.of(), "etcd-cluster", false, 1, forced, null),
                new MemberSetup.Timing(TimeUnit.MILLISECONDS.toNanos(100), true, 10, true, TimeUnit.SECONDS.toNanos(7)),
                new MemberSetup.Log(data.resolve("member/wal"), 10_000, 5, 5_000, 5, 256L << 20),
                new MemberSetup.Storage(data, -1, 1000, 0),
                usual.apply(),
                usual.autopilot());
        Waker none = () -> {};
        BackendConfig backend = BackendConfig.defaults(none, none, why -> failures.add(new IllegalStateException(why)))
                .withInitialMapBytes(0);
        MemberWorld world = SimMember.alone(
                new SystemDisk(),
                clock,
                new Random(2),
                none,
                backend,
                WalConfig.DEFAULT,
                Runnable::run,
                MemberLimits.DEFAULT);
        LocalMember member = new MemberStart(setup, world).start();
        agents.clear();
        agents.addAll(List.of(
                new AgentGroup("core", member.agents().core()),
                member.database().backend().committer(),
                member.agents().compactor()));
        member.publish();
        return member;
    }

    /** Runs the agents in turn, and moves time to their next deadline whenever they are idle. */
    private void runUntil(BooleanSupplier done) throws Exception {
        Agent all = new AgentGroup("member", agents);
        for (int turn = 0; !done.getAsBoolean(); turn++) {
            assertThat(turn).isLessThan(1_000_000);
            if (all.doWork() == 0) time.advance(clock.trueNanosOf(all.nextDeadlineNanos()) - time.nanos());
        }
    }

    private void stop(LocalMember member) throws Exception {
        for (Agent agent : agents) agent.onClose();
        member.close();
    }
}
