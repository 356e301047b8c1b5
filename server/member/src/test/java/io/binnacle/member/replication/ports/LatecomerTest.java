package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.raftlog.KeptLog;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.RaftConfig;
import io.binnacle.raft.RaftLimits;
import io.binnacle.raft.RaftLogger;
import io.binnacle.raft.RaftOptions;
import io.binnacle.raft.ReadOnlyOption;
import io.binnacle.raft.Ready;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.core.RaftNode;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A leader retains its log for a member catching up from a snapshot, for as long as that is worthwhile. */
class LatecomerTest {

    private static final long LATE = 2;
    private static final long BYTES_MIN = 50_000;

    private final SimTime time = new SimTime();
    private final MemoryStorage log = new MemoryStorage(Integer.MAX_VALUE, Long.MAX_VALUE, (low, high, most) -> {
        throw new AssertionError("entry " + low + " is not in memory");
    });
    private final RaftNode raft;
    private final KeptLog kept;

    LatecomerTest() {
        log.applySnapshot(new Snapshot(ConfState.of(List.of(1L), List.of(LATE)), 1, 1, null));
        raft = new RaftNode(
                new RaftConfig(
                        1,
                        1,
                        10,
                        RaftLimits.etcd(),
                        new RaftOptions(false, false, false, false, ReadOnlyOption.SAFE, false, false)),
                log,
                new Random(1),
                RaftLogger.SILENT);
        kept = new KeptLog(
                raft,
                log,
                new SimClock(time, 0),
                new MemberSetup.Log(SimMember.DATA.resolve("member/wal"), 50, 2, 20, 2, 256L << 20),
                BYTES_MIN);
        raft.campaign();
        settle();
    }

    @Test
    void theLogIsKeptUntilTheMemberHasCaughtUpHoweverLongThatTakes() {
        kept.wanted(LATE);
        write(200);
        kept.ended(LATE, true);

        for (long match = 10; match < 150; match += 10) {
            raft.step(Message.indexed(MessageType.APP_RESP, 1, LATE, raft.term(), match));
            settle();
            kept.trim();
            assertThat(kept.firstIndex()).isEqualTo(2);
            time.advance(TimeUnit.SECONDS.toNanos(20));
        }
        raft.step(Message.indexed(MessageType.APP_RESP, 1, LATE, raft.term(), raft.lastIndex()));
        kept.trim();
        assertThat(kept.firstIndex()).isGreaterThan(150);
    }

    @Test
    void theLogIsKeptWhileAMemberLoadsALargeDatabaseEvenIfItHadCaughtUp() {
        kept.wanted(LATE);
        kept.sending(LATE, 10_000_000_000L);
        write(200);
        kept.ended(LATE, true);
        long match = raft.lastIndex();
        raft.step(Message.indexed(MessageType.APP_RESP, 1, LATE, raft.term(), match));
        kept.trim();

        write(200);
        time.advance(TimeUnit.MINUTES.toNanos(10));
        kept.trim();
        assertThat(kept.firstIndex()).isBetween(150L, match);

        time.advance(TimeUnit.HOURS.toNanos(1));
        kept.trim();
        assertThat(kept.firstIndex()).isGreaterThan(match);
    }

    @Test
    void theLogIsNotKeptForAMemberThatHasStopped() {
        kept.wanted(LATE);
        write(200);
        kept.ended(LATE, true);
        kept.trim();
        assertThat(kept.firstIndex()).isEqualTo(2);

        time.advance(TimeUnit.SECONDS.toNanos(30));
        kept.trim();

        assertThat(kept.firstIndex()).isGreaterThan(150);
    }

    @Test
    void theLogIsNotKeptBeyondWhatAnotherSnapshotWouldTake() {
        kept.wanted(LATE);
        KeptLog.Latecomer latecomer = kept.sending(LATE, 10_000);
        write(600); // at least 100 bytes each
        kept.trim();
        assertThat(latecomer.outgrown()).isFalse();
        assertThat(kept.firstIndex()).isEqualTo(2);

        write(200);
        kept.trim();

        assertThat(latecomer.outgrown()).isTrue();
        assertThat(kept.firstIndex()).isGreaterThan(700);
    }

    private void write(int entries) {
        raft.propose(Collections.nCopies(entries, Bytes.of(new byte[100])));
        settle();
    }

    private void settle() {
        while (raft.hasReady()) {
            Ready ready = raft.ready();
            log.append(ready.entries());
            raft.advance();
        }
    }
}
