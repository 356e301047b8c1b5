package io.binnacle.member.replication.raftlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Interleavings;
import io.binnacle.base.Interleavings.Race;
import io.binnacle.base.Interleavings.Step;
import io.binnacle.base.RaceTest;
import io.binnacle.io.Agent;
import io.binnacle.io.Waker;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.wal.SnapFiles;
import io.binnacle.wal.Wal;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The log writer moves between the core and its own thread while batches arrive. Each batch is stored and acknowledged
 * once and in order, and none is left waiting while both threads sleep.
 */
@RaceTest
class LogHandoffRaceTest {

    private static final Path DIRECTORY = Path.of("/wal");
    private static final WalConfig CONFIG = new WalConfig(4096, 512);
    private static final int TURNS_MAX = 20;

    /** A thread's duty cycle as {@code AgentThread} runs it, except that it returns where that would park. */
    private static final class Cycle implements Waker {
        private List<Agent> agents = List.of();
        private volatile boolean woken;

        @Override
        public void wake() {
            woken = true;
        }

        void run() throws Exception {
            for (int turn = 0; woken; turn++) {
                Check.that(turn < TURNS_MAX, "the thread never rests");
                woken = false;
                if (agents.get(0).doWork() + agents.get(1).doWork() > 0) woken = true;
            }
        }

        void end() throws Exception {
            for (Agent agent : agents) agent.onClose();
        }
    }

    private static final class Log implements LogWriter.Owner {
        final Cycle core = new Cycle();
        final Cycle own = new Cycle();
        final LogHandoff handoff;
        private final SimDisk disk = new SimDisk(new Random(1));
        private final SimTime time = new SimTime();
        private final List<Long> acknowledged = new ArrayList<>();
        private long offered;

        Log() throws IOException {
            SimClock clock = new SimClock(time, 0);
            Wal wal = Wal.create(disk, DIRECTORY, Bytes.utf8("ids"), CONFIG);
            SnapFiles snapFiles = new SnapFiles(disk, Path.of("/snap"));
            LogWriter writer = new LogWriter(wal, new ModelBackend(), snapFiles, 0, new MemberCounts(), clock, 4, this);
            handoff = new LogHandoff(writer, clock, core, own);
            core.agents = handoff.onCore();
            own.agents = handoff.onOwnThread();
            disk.onDelay(time::advance);
        }

        @Override
        public void stored(Message batch) {
            acknowledged.add(batch.entries().last().index());
        }

        @Override
        public long firstKeptIndex() {
            return 0;
        }

        /** The next operation of the disk is just slow enough to move the writer aside. */
        void stallOnce() {
            long at = time.nanos();
            disk.faults(operation -> time.nanos() == at ? new DiskFault.Delay(TimeUnit.MILLISECONDS.toNanos(8)) : null);
        }

        /** Queues a batch, as consensus does in the core's turn. */
        void offer() {
            EntrySlice entries = EntrySlice.of(Entry.proposed(null).at(1, ++offered));
            Check.that(handoff.writer().offer(Message.append(0, 0, 1, 0, 0, entries, 0)), "the queue is full");
            core.wake();
        }

        void append() throws Exception {
            offer();
            core.run();
        }

        void settle() throws Exception {
            for (int turn = 0; turn < TURNS_MAX; turn++) {
                core.run();
                own.run();
            }
        }

        /** Moves the writer aside, and leaves it with the batch whose fast sync will bring it back. */
        void prepareReturn() throws Exception {
            stallOnce();
            for (int batch = 0; batch < 6; batch++) {
                append();
                own.run();
            }
            append();
            assertThat(handoff.isAside()).isTrue();
        }

        void storesEverything(boolean aside) throws Exception {
            settle();
            assertThat(acknowledged).as("the batches that were acknowledged").isEqualTo(indexes());
            assertThat(handoff.isAside()).isEqualTo(aside);
            core.end();
            own.end();
            isClosedAndComplete();
        }

        void isClosedAndComplete() throws IOException {
            assertThat(acknowledged).as("the batches at the end").isEqualTo(indexes());
            assertThatCode(() -> reopen().close()).as("the log is closed").doesNotThrowAnyException();
            try (Wal reopened = reopen()) {
                assertThat(reopened.contents().entries().stream().map(entry -> entry.index()))
                        .isEqualTo(indexes());
            }
        }

        private Wal reopen() throws IOException {
            return Wal.open(disk, DIRECTORY, new WalSnapshot(0, 0, null), CONFIG);
        }

        private List<Long> indexes() {
            return LongStream.rangeClosed(1, offered).boxed().toList();
        }
    }

    private static void explore(int schedules, Callable<Race> setUp) throws Exception {
        List<String> atomic = List.of("io.binnacle.wal.", "io.binnacle.raft.", "org.jctools.");
        Interleavings.explore(schedules, name -> atomic.stream().anyMatch(name::startsWith), setUp);
    }

    @Test
    void noBatchIsLostOrRepeatedWhileTheWriterLeavesTheCore() throws Exception {
        explore(500, () -> {
            Log log = new Log();
            log.stallOnce();
            log.own.wake(); // a turn that was asked for earlier
            Step core = () -> {
                log.append();
                log.append();
            };
            return new Race(List.of(core, log.own::run), () -> log.storesEverything(true));
        });
    }

    @Test
    void noBatchIsLeftWaitingWhileTheWriterReturnsToTheCore() throws Exception {
        explore(500, () -> {
            Log log = new Log();
            log.prepareReturn();
            return new Race(List.of(log::append, log.own::run), () -> log.storesEverything(false));
        });
    }

    @Test
    void theLogIsClosedAfterTheLastTurnOfEitherThread() throws Exception {
        explore(500, () -> {
            Log log = new Log();
            log.prepareReturn();
            Step core = () -> {
                log.offer();
                log.core.end();
            };
            Step own = () -> {
                log.own.run();
                log.own.end();
            };
            return new Race(List.of(core, own), log::isClosedAndComplete);
        });
    }
}
