package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.backend.Backend;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.transport.SnapshotSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SlowReceiversTest {
    private static final int QUOTA_BYTES = 16 << 20;
    private static final int VALUE_BYTES = 50_000;

    private final SimMember sim = new SimMember();
    private final LocalMember member;

    SlowReceiversTest() throws Exception {
        member = sim.start(SimMember.emptyDisk(), SimMember.setup(10_000, QUOTA_BYTES));
    }

    /** Writes each key once. It fails if a write is refused. */
    private void rewrite(int keys) throws Exception {
        for (int key = 0; key < keys; key++) {
            sim.commit(Kind.PUT, SimMember.put("k" + key, "v".repeat(VALUE_BYTES)));
            if (key % 5 == 4) compact();
        }
    }

    private void compact() throws Exception {
        sim.commit(Kind.COMPACTION, new Compaction(member.published().kv().revision(), true).encoded());
    }

    private static Bytes delete(String from, String to) {
        return new DeleteRange(Bytes.utf8(from), Bytes.utf8(to), false).encoded();
    }

    private SnapshotSource lend(boolean learner) throws Exception {
        List<ClientCheckpoint> taken = new ArrayList<>();
        assertThat(member.database().checkpoint(taken::add)).isTrue();
        sim.run(() -> !taken.isEmpty());
        ClientCheckpoint held = taken.getFirst();
        return member.parts().receivers().lend(held.database(), held::close, "a test", learner);
    }

    private static void read(SnapshotSource database) throws Exception {
        database.read(0, ByteBuffer.allocate(1));
    }

    @Test
    void aReceiverThatWouldFillTheQuotaLosesTheDatabaseAndNoWriteFails() throws Exception {
        int keys = QUOTA_BYTES / 4 * 3 / VALUE_BYTES;
        rewrite(keys);
        SnapshotSource database = lend(false);
        rewrite(keys);
        assertThatThrownBy(() -> read(database)).hasMessageContaining("would have filled the quota");
        assertThat(member.database().backend().openCheckpoints()).isZero();
    }

    /** An operator saves a snapshot of a full cluster, and a compaction that frees little falls into it. */
    @Test
    void aReceiverKeepsTheDatabaseWhileTheDataAloneStopsTheWrites() throws Exception {
        Backend backend = member.database().backend();
        for (int keys = 0; backend.usedBytes() < QUOTA_BYTES - QUOTA_BYTES / 50; keys++) {
            sim.commit(Kind.PUT, SimMember.put(keys % 32 == 0 ? "history" : "k" + keys, "v".repeat(400)));
        }
        sim.alarm(AlarmAction.ACTIVATE, member.id(), AlarmType.NOSPACE);
        SnapshotSource database = lend(false);
        compact();
        sim.run(() -> backend.sizeInUseBytes() > QUOTA_BYTES + QUOTA_BYTES / 8 || backend.openCheckpoints() == 0);
        sim.commit(Kind.DELETE_RANGE, delete("history", ""));
        read(database);

        sim.commit(Kind.DELETE_RANGE, delete("k1", "k3"));
        compact();
        sim.run(() -> backend.openCheckpoints() == 0);
        assertThatThrownBy(() -> read(database)).hasMessageContaining("would have filled the quota");
    }

    @Test
    void aReceiverKeepsTheDatabaseWhileThereIsRoomForBoth() throws Exception {
        int keys = QUOTA_BYTES / 4 / VALUE_BYTES;
        rewrite(keys);
        try (SnapshotSource database = lend(false)) {
            rewrite(keys);
            read(database);
            assertThat(member.database().backend().openCheckpoints()).isOne();
        }
    }

    @Test
    void onlyALearnerGivesWayToADefragmentation() throws Exception {
        rewrite(100);
        SnapshotSource learner = lend(true);
        SnapshotSource other = lend(false);
        rewrite(100);
        DefragmentJob job = member.database().defragment();
        sim.run(() -> job.state() == DefragmentJob.State.DONE);
        assertThatThrownBy(() -> read(learner)).hasMessageContaining("held up a defragmentation");
        read(other);
    }
}
