package io.binnacle.prove.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An unread log, as with {@code | less}, blocks neither a member nor its shutdown. */
final class StuckLogIT {
    /** Each put logs a line containing its key, and the OS buffers only 64 KiB of unread output. */
    private static final int PUTS = 20;

    private static final int KEY_BYTES = 50_000;

    @Test
    void aMemberWhoseLogIsNotReadServesAndEndsWhenItsDiskFails(@TempDir Path temp) throws Exception {
        ServerSetup setup = ServerSetup.recorded(temp.resolve("data"), List.of("--warning-unary-request-duration=1ns"));
        List<String> line = new ArrayList<>(Needs.ourServer().command());
        line.addAll(setup.arguments());
        Process member = new ProcessBuilder(line).redirectErrorStream(true).start();
        try (BufferedReader log = member.inputReader();
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            assertThat(log.lines().anyMatch(said -> said.contains("ready to serve client requests")))
                    .as("it serves")
                    .isTrue();
            client.awaitReads();

            for (int i = 0; i < PUTS; i++) client.write(Kv.put(i + "k".repeat(KEY_BYTES), ""));

            // makes all further file writes fail
            ToolRun.of("prlimit", "--pid=" + member.pid(), "--fsize=1").output();
            client.put("k", "");
            assertThat(member.waitFor(30, TimeUnit.SECONDS))
                    .as("the member ends")
                    .isTrue();
            assertThat(member.exitValue()).isEqualTo(1);
        } finally {
            member.destroyForcibly();
        }
    }
}
