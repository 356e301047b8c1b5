package io.binnacle.prove.cluster;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.process.ProcessTool;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.ServerSetup;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs dial a name's new address as soon as it changes. Names come from a hosts file of the test's own. */
@LongTest
@Covers(
        seconds = 10,
        paths = {"autopilot/membership/", "safety/guard/"})
final class MovedMemberIT {
    private static final int START_MILLIS_MAX = 120_000;
    private static final int REDIAL_MILLIS_MAX = 20_000; // less than the 30 s for which a JVM caches addresses

    @TempDir
    private Path temp;

    @Test
    void etcdctlFollowsAMember() throws Exception {
        String etcdctl = Repository.launcher("etcdctl");
        follows(url -> List.of(etcdctl, "--endpoints=" + url, "--command-timeout=5m", "get", "k"));
    }

    @Test
    void aMemberFollowsItsPeer() throws Exception {
        ServerSetup setup = ServerSetup.member(temp.resolve("data"), "a", ServerSetup.freePort(), List.of());
        follows(url -> {
            List<String> line = setup.plus(List.of("--initial-cluster=a=" + setup.peerUrl() + ",b=" + url))
                    .arguments();
            line.addFirst(Repository.launcher("etcd"));
            return line;
        });
    }

    private void follows(Function<String, List<String>> command) throws Exception {
        Path hosts = Files.writeString(temp.resolve("hosts"), "127.0.0.2 member.test\n");
        try (ServerSocket before = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.2"));
                ServerSocket after = new ServerSocket(before.getLocalPort(), 50, InetAddress.ofLiteral("127.0.0.3"))) {
            before.setSoTimeout(START_MILLIS_MAX);
            after.setSoTimeout(REDIAL_MILLIS_MAX);
            List<String> line = command.apply("http://member.test:" + before.getLocalPort());
            List<String> env = List.of("env", "BINNACLE_AOT=off", "BINNACLE_JAVA_OPTS=-Djdk.net.hosts.file=" + hosts);
            RunningTool program = new ProcessTool(env).start(line, System.getenv(), temp, new byte[0], false);
            try {
                try (Socket _ = before.accept()) {
                    Files.writeString(hosts, "127.0.0.3 member.test\n");
                }
                after.accept().close();
            } catch (SocketTimeoutException notDialled) {
                throw new AssertionError(program.errors(), notDialled);
            } finally {
                program.await(Duration.ZERO);
            }
        }
    }
}
