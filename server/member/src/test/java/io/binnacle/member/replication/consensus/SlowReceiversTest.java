package io.binnacle.member.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.member.replication.transport.SnapshotSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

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
            if (key % 5 == 4)
                sim.commit(
                        Kind.COMPACTION, new Compaction(member.published().kv().revision(), true).encoded());
        }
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
