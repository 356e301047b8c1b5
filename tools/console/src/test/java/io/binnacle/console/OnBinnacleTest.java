package io.binnacle.console;

import io.binnacle.embedded.EtcdCluster;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** The console on Binnacle. */
@Tag("slow")
class OnBinnacleTest extends ClusterCases {
    private @Nullable EtcdCluster cluster;

    @Override
    String startMember() {
        cluster = EtcdCluster.builder()
                .withDataDirectory(directory)
                .withAdditionalArgs("--bcrypt-cost=4", "--unsafe-no-fsync")
                .start();
        return cluster.clientEndpoints().getFirst().toString();
    }

    @Override
    void stopMember() {
        if (cluster != null) cluster.close();
        cluster = null;
    }

    @Override
    Path data() {
        return directory.resolve("etcd0");
    }

    @Override
    String server() {
        return "binnacle";
    }
}
