package io.binnacle.console;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** The console on real etcd. */
@LongTest
@Tag("slow")
@Covers(seconds = 35, paths = "tools/console/src")
class OnEtcdTest extends ClusterCases {
    private @Nullable RealEtcd etcd;

    @Override
    String startMember() throws IOException {
        etcd = RealEtcd.start(directory);
        return etcd.endpoint();
    }

    @Override
    void stopMember() {
        if (etcd == null) return;
        etcd.process().destroy();
        etcd.process()
                .onExit()
                .completeOnTimeout(etcd.process(), 30, TimeUnit.SECONDS)
                .join();
        etcd.close();
    }

    @Override
    Path data() {
        return directory.resolve("etcd");
    }

    @Override
    String server() {
        return "etcd";
    }
}
