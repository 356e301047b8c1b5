package io.binnacle.prove.availability;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Namespaces;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster keeps serving through rolling replacements, dead leaders and network partitions. */
@Covers(
        seconds = 95,
        paths = {
            "engine/raft/src/main",
            "replication/consensus/",
            "replication/ports/",
            "replication/assembly/",
            "replication/raftlog/",
            "replication/applyloop/",
            "replication/snapshots/",
            "prove/cluster/",
            "prove/availability/"
        })
final class AvailabilityIT {
    @LongTest
    @Test
    void aClusterMovesFromEtcdToOursAndBackWhileItIsWrittenTo(@TempDir Path temp) throws Exception {
        Duration gapMax = Duration.ofSeconds(5); // three servers and all clients share one machine's cores
        assertThat(RestartProofs.rolling(Needs.etcd37().server(), Needs.ourServer(), temp, gapMax))
                .isEmpty();
    }

    @LongTest
    @Test
    void writesResumeSoonAfterTheLeaderDies(@TempDir Path temp) throws Exception {
        assertThat(RestartProofs.leaderKills(Needs.ourServer(), temp, Seed.count(3)))
                .isEmpty();
    }

    @Test
    @FullTest
    void realEtcdPassesTheProofOfCutNetworks(@TempDir Path temp) throws Exception {
        partitions(temp, Needs.etcd37().server());
    }

    @LongTest
    @Test
    void membersSurviveCutNetworksAndStoppedProcesses(@TempDir Path temp) throws Exception {
        partitions(temp, Needs.ourServer());
    }

    private static void partitions(Path temp, ServerCommand server) throws Exception {
        try (Namespaces network = Needs.namespaces(3)) {
            assertThat(PartitionProof.run(server, Needs.etcd37(), network, temp))
                    .isEmpty();
        }
    }
}
