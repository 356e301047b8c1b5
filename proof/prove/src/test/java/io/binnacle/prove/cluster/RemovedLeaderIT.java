package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.io.SystemDisk;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.Waiting;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.wal.Wal;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader of two has committed its own removal and exited. The other has the entry, but not its commit. */
@LongTest
@Covers(
        seconds = 30,
        paths = {"raft/core/Elections", "consensus/SelfRemoval"})
class RemovedLeaderIT {

    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    private static final int REMOVED = 0;
    private static final int OTHER = 1;

    @Test
    void theOtherServesOnceTheRemovedMemberIsStartedAgain(@TempDir Path temp) throws Exception {
        ServerCommand ours = Needs.ourServer();
        try (Cluster cluster = Cluster.found(temp, 2, ours)) {
            strand(cluster, ours);

            cluster.launch(REMOVED, ours);

            cluster.process(OTHER).requireReady(WAIT_MAX);
            assertThat(cluster.client(OTHER).awaitValue("k")).isEqualTo("acknowledged");
            cluster.client(OTHER).awaitPut("k", "after");
            assertThat(cluster.awaitEnd(REMOVED)).isZero();
        }
    }

    @Test
    void etcdStaysWithoutALeader(@TempDir Path temp) throws Exception {
        ServerCommand etcd = Needs.etcd37().server();
        try (Cluster cluster = Cluster.found(temp, 2, etcd)) {
            strand(cluster, etcd);

            Waiting.until("two refused campaigns", WAIT_MAX, () -> {
                cluster.launch(REMOVED, etcd);
                cluster.awaitEnd(REMOVED); // it applies its removal at every start, and exits a second later
                return cluster.process(OTHER).log().count("received MsgPreVoteResp rejection") >= 2;
            });

            assertThat(cluster.process(OTHER).log().contains("became leader")).isFalse();
        }
    }

    /** Writes into both logs what a cut at the right moment leaves there, and lets both members act on it. */
    private static void strand(Cluster cluster, ServerCommand server) throws IOException {
        cluster.lead(REMOVED);
        long id = cluster.client(REMOVED).awaitHeader().getMemberId();
        cluster.client(REMOVED).awaitPut("k", "acknowledged");
        cluster.awaitEqualHashes();
        cluster.kill(OTHER);
        cluster.kill(REMOVED);
        try (Wal removed = log(cluster, REMOVED);
                Wal other = log(cluster, OTHER)) {
            assertThat(other.lastIndex()).isEqualTo(removed.lastIndex());
            HardState state = Check.present(removed.contents().state());
            long index = removed.lastIndex() + 1;
            Bytes change = new ConfChange(1, true, ConfChangeType.REMOVE_NODE, id, null).encode();
            Entry removal = new Entry(EntryType.CONF_CHANGE.number(), true, state.term(), index, change);
            Entry unsent = new Entry(EntryType.NORMAL.number(), true, state.term(), index + 1, null);
            other.append(null, List.of(removal));
            removed.append(new HardState(state.term(), state.vote(), index), List.of(removal, unsent));
        }
        cluster.launch(REMOVED, server);
        cluster.awaitEnd(REMOVED);
        cluster.launch(OTHER, server);
        Waiting.until(
                "two campaigns in vain",
                WAIT_MAX,
                () -> cluster.process(OTHER).log().count("became pre-candidate") >= 2);
    }

    private static Wal log(Cluster cluster, int member) throws IOException {
        Path directory = cluster.setup(member).dataDir().resolve("member/wal");
        return Wal.open(new SystemDisk(), directory, new WalSnapshot(0, 0, null), WalConfig.DEFAULT);
    }
}
