package io.binnacle.prove.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.Needs;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SlowRequestLogIT {
    private static final List<String> COMMANDS = List.of(
            "put a b",
            "get a --order=DESCEND",
            "del a",
            "compaction 2",
            "lease grant 60",
            "alarm list",
            "user add u:p",
            "role add r",
            "role grant-permission r write a");

    /** On a busy machine, loading protobuf's descriptors would silence a leader for seconds. */
    @Test
    void loggingARequestLoadsNoDescriptors(@TempDir Path temp) throws Exception {
        Path loaded = temp.resolve("classes");
        ServerCommand ours = Needs.ourServerLoggingClassesTo(loaded);
        ServerSetup setup = ServerSetup.recorded(
                temp.resolve("data"), List.of("--warning-apply-duration=1ns", "--warning-unary-request-duration=1ns"));
        List<String> etcdctl = List.of(Needs.etcd37().ctl(), "--endpoints=" + setup.clientAddress());
        try (ServerProcess server = ServerProcess.start(ours, setup)) {
            for (String command : COMMANDS)
                ToolRun.of(etcdctl, command.split(" ")).output();
            assertThat(ToolRun.of(etcdctl, "lease", "revoke", "12").error()).contains("lease not found");
            server.stop();
            assertThat(server.log().lines()).anyMatch(line -> line.contains("compaction:{revision:2}"));
        }
        assertThat(Files.readAllLines(loaded))
                .filteredOn(line -> line.contains(".MessageText ") || line.contains("$FileDescriptorProto "))
                .singleElement()
                .asString()
                .contains("MessageText");
    }
}
