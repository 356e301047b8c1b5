package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.prove.ctl.CtlScenario;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The real etcdctl prints the same output whichever server it talks to. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
final class CtlIT {
    @Test
    @FullTest
    void etcdctlPrintsTheSameForTwoRunsOfRealEtcd(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();

        compare(etcd, etcd.server(), temp);
    }

    @LongTest
    @Test
    void etcdctlPrintsTheSameForOurServerAsForRealEtcd(@TempDir Path temp) throws Exception {
        compare(Needs.etcd37(), Needs.ourServer(), temp);
    }

    private static void compare(RealEtcd etcd, ServerCommand server, Path temp) throws Exception {
        List<String> script = CtlScenario.script();

        Map<String, String> expected =
                new CtlScenario(etcd, etcd.server(), Files.createDirectory(temp.resolve("real"))).run(script);
        Map<String, String> actual =
                new CtlScenario(etcd, server, Files.createDirectory(temp.resolve("tested"))).run(script);

        int all = expected.size();
        expected.entrySet().removeIf(output -> actual.remove(output.getKey(), output.getValue()));
        System.out.println(
                "etcdctl on " + server.name() + ": " + (all - expected.size()) + " of " + all + " outputs equal");
        assertThat(actual).as("outputs that differ").isEqualTo(expected);
    }
}
