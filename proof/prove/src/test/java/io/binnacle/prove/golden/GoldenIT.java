package io.binnacle.prove.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.prove.Needs;
import io.binnacle.prove.Proof;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests servers on recorded data directories, both intact and corrupted. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 140,
        paths = {"engine/wal/src/main", "engine/bolt/src/main", "replication/startup/", "prove/golden/"})
final class GoldenIT {
    @Test
    @FullTest
    void realEtcdServesRecordedDirectoriesAndRefusesDamageAsRecorded(@TempDir Path temp) throws Exception {
        both(Needs.etcd37().server(), temp);
    }

    @LongTest
    @Test
    void ourServerServesRecordedDirectoriesAndRefusesDamageAsEtcdDoes(@TempDir Path temp) throws Exception {
        both(Needs.ourServer(), temp);
    }

    private static void both(ServerCommand server, Path temp) throws Exception {
        SharedFolder.file("golden/etcd");
        assertThat(Proof.GOLDEN.run(server, temp, 1, 1)).isEmpty();
        assertThat(Proof.DAMAGE.run(server, temp, 1, 1)).isEmpty();
    }
}
