package io.binnacle.prove.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.Needs;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Underlying libraries print nothing in a container that has no network interface. */
final class BareNetworkIT {

    @Test
    void aStartWithoutNetworkCardsNamesNone(@TempDir Path temp) {
        Needs.ownNetwork();
        List<String> line =
                new ArrayList<>(List.of("unshare", "-rn", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh"));
        line.addAll(Needs.ourServer().command());
        // The server opens one port, then fails on the next, whose address is not on any local interface.
        line.addAll(List.of(
                "--data-dir=" + temp.resolve("data"),
                "--listen-client-urls=http://192.0.2.1:2379",
                "--advertise-client-urls=http://192.0.2.1:2379"));

        ToolRun run = ToolRun.of(line);

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.stderr())
                .contains("listen tcp 192.0.2.1:2379: bind: ")
                .doesNotContain("netty", "hardware address");
    }
}
