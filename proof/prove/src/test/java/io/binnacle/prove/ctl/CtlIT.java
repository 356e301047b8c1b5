package io.binnacle.prove.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.Proof;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The real etcdctl prints the same output whichever server it talks to. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 30,
        paths = {"tools/etcdctl/src/main", "prove/ctl/"})
final class CtlIT {
    @Test
    @FullTest
    void etcdctlPrintsTheSameForTwoRunsOfRealEtcd(@TempDir Path temp) throws Exception {
        assertThat(Proof.ctl(Needs.etcd37(), Needs.etcd37().server(), temp)).isEmpty();
    }

    @LongTest
    @Test
    void etcdctlPrintsTheSameForOurServerAsForRealEtcd(@TempDir Path temp) throws Exception {
        assertThat(Proof.ctl(Needs.etcd37(), Needs.ourServer(), temp)).isEmpty();
    }
}
