package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.backend.BackendConfig;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.AgentThread;
import io.binnacle.io.Clock;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.Waker;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.replication.applyloop.ApplyLoop;
import io.binnacle.member.replication.consensus.Consensus;
import io.binnacle.member.replication.startup.MemberStart;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.wal.WalConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The core agents share a thread, and take turns even within a large entry. */
@Timeout(120)
@Tag("slow")
class AgentPlacementTest {

    private static final int KEYS = 2000;

    private final List<AgentThread> threads = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>();
    private final ObservingClock clock = new ObservingClock();

    /** Consensus reads the clock in every cycle, which reveals where it is called from. */
    private static final class ObservingClock implements Clock {
        private final Clock real = new SystemClock();
        private volatile boolean consensusWithinEntry;

        @Override
        public long nanoTime() {
            if (calledFrom(Consensus.class, "doWork") && calledFrom(ApplyLoop.class, "doWork")) {
                consensusWithinEntry = true;
            }
            return real.nanoTime();
        }

        @Override
        public long wallMillis() {
            return real.wallMillis();
        }

        private static boolean calledFrom(Class<?> type, String method) {
            return StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getClassName().equals(type.getName())
                                    && frame.getMethodName().equals(method)));
        }
    }

    @Test
    void consensusRunsWithinALargeEntry(@TempDir Path data) throws Exception {
        writeAndDelete(data);

        assertThat(clock.consensusWithinEntry).isTrue();
    }

    /** Consensus keeps queueing batches during a sync and then stalls while the log writer finishes them all. */
    @Test
    void theLogWriterCannotOverrunAStalledConsensus() throws Exception {
        SimMember sim = new SimMember();
        SimDisk disk = SimMember.emptyDisk();
        LocalMember member = sim.start(disk, SimMember.setup(10_000));
        List<Agent> steps = new ArrayList<>(member.agents().core().subList(1, 3));
        steps.addAll(member.agents().log());
        Agent logWriter = new AgentGroup("log", steps);
        int batches = MemberLimits.DEFAULT.logBatches() * 3 / 4;
        Runnable queueBatches = () -> {
            for (int key = 0; key < batches; key++) {
                put(member, "k" + key);
                member.consensus().doWork();
            }
        };
        logWriter.doWork(); // ends a turn that the start has begun
        queueBatches.run();
        disk.faults(operation -> {
            if (operation.kind() == DiskOperation.Kind.SYNC) queueBatches.run();
            return null;
        });
        logWriter.doWork();
        disk.faults(unused -> null);

        logWriter.doWork();

        sim.run(() -> outcomes.size() == 2 * batches);
        assertThat(outcomes).hasOnlyElementsOfType(Outcome.Done.class);
    }

    private void writeAndDelete(Path data) throws Exception {
        LocalMember member = open(data);
        List<Agent> agents = List.of(
                member.database().backend().committer(),
                new AgentGroup("log", member.agents().log()),
                new AgentGroup("core", member.agents().core()));
        for (Agent agent : agents) threads.add(new AgentThread(agent, clock, (unused, why) -> failures.add(why)));
        threads.forEach(AgentThread::start);
        try {
            member.publish();
            member.health().awaitReady();
            for (int key = 0; key < KEYS; key++) put(member, "k" + key);
            Bytes deleteAll = new DeleteRange(Bytes.utf8("k"), Bytes.utf8("l"), false).encoded();
            member.proposals().propose(Kind.DELETE_RANGE, deleteAll, Identity.NONE, outcomes::add);
            for (int key = 0; key < KEYS; key++) put(member, "m" + key);

            for (int write = 0; write < 2 * KEYS + 1; write++) {
                assertThat(outcomes.take()).isInstanceOf(Outcome.Done.class);
            }
            assertThat(member.published().kv().revision()).isEqualTo(2 * KEYS + 2);
        } finally {
            threads.reversed().forEach(AgentThread::close);
            member.close();
            assertThat(failures).isEmpty();
        }
    }

    private void put(LocalMember member, String key) {
        member.proposals().propose(Kind.PUT, SimMember.put(key, ""), Identity.NONE, outcomes::add);
    }

    private LocalMember open(Path data) throws Exception {
        MemberSetup usual = SimMember.setup(500);
        long hour = TimeUnit.HOURS.toNanos(1); // no tick makes up for a missing wake-up
        MemberSetup setup = new MemberSetup(
                usual.attributes(),
                usual.cluster(),
                new MemberSetup.Timing(hour, true, 10, true, hour),
                new MemberSetup.Log(data.resolve("member/wal"), 500, 2, 5, 2, 1 << 20),
                new MemberSetup.Storage(data, -1, 1000, 0),
                usual.apply(),
                usual.autopilot());
        Waker all = () -> threads.forEach(AgentThread::wake);
        BackendConfig backend = BackendConfig.defaults(all, all, failures::add);
        WalConfig log = new WalConfig(1 << 20, 64 << 10);
        var world = SimMember.alone(
                SystemDisk.unsynced(), clock, new Random(1), all, backend, log, Runnable::run, MemberLimits.DEFAULT);
        return new MemberStart(setup, world).start();
    }
}
