package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.FullTest;
import io.binnacle.etcdbrctl.backup.BackupEvent;
import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WriterFailoverIT {
    @Test
    @FullTest
    void aFrozenFollowerIsReplacedAndAMemberWithoutQuorumIsNotTakenForIdle(@TempDir Path temp) throws Exception {
        BackupFolder folder = new BackupFolder(temp);
        try (Cluster cluster =
                Cluster.found(temp, 3, Needs.server("3.7"), "--unsafe-no-fsync", "--election-timeout=3000")) {
            cluster.lead(0);
            try (RandomHistory history = new RandomHistory(cluster.address(0), 1);
                    EmbeddedWriter writer = new EmbeddedWriter(
                            folder, String.join(",", cluster.addresses()), "--etcd-connection-timeout=3s")) {
                writer.settle();
                int followed = cluster.addresses()
                        .indexOf(writer.events(BackupEvent.Following.class)
                                .getLast()
                                .endpoint());
                assertThat(followed).as("a follower").isPositive();

                cluster.process(followed).pause();
                RandomHistory.Moment last = history.steps(1);
                writer.await(BackupEvent.Fresh.class, fresh -> fresh.revision() == last.revision());
                folder.requireRestores(last, "--latest");

                cluster.kill(followed);
                cluster.kill(0);
                Instant alone = Instant.now();
                assertThatThrownBy(writer.backup()::delta).isInstanceOf(IOException.class);
                assertThat(writer.events(BackupEvent.Fresh.class))
                        .allMatch(fresh -> fresh.asOf().isBefore(alone));
            }
        }
    }
}
