package io.binnacle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.command.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The program without a cluster. */
@Timeout(60)
class BinnacleTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    private Path directory;

    private String run(int exit, String line) {
        return run(exit, line, Map.of("ETCDCTL_KEEPALIVE_TIME", "3s"));
    }

    private String run(int exit, String line, Map<String, String> environment) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Console console = Console.detached(environment, directory, said);
        int exited = Binnacle.run(List.of(line.split(" ", -1)), console);
        String text = said.toString(StandardCharsets.UTF_8);
        assertThat(exited).as(text).isEqualTo(exit);
        return text;
    }

    /** The endpoint is empty, so that nothing is dialled even if a check is missing. */
    @ParameterizedTest
    @CsvSource({
        "status --bogus, unknown flag",
        "status now, accepts 0 arg(s)",
        "status, no available endpoints",
        "status --cacert=missing, open missing: no such file",
        "status --keepalive-time=1s, conflicting environment variable",
        "doctor, no available endpoints",
        "member replace, accepts 1 arg(s)",
        "member replace a --peer-urls=a:1, URL scheme",
        "recover, data-dir",
        "recover --data-dir=missing, check --data-dir",
        "recover --data-dir=missing --bump-revision=0, --bump-revision must",
        "check takeover --wal-dir=wal, --data-dir must name",
        "check takeover --data-dir=, --data-dir must name",
        "check takeover --data-dir=missing, missing/member/snap/db"
    })
    void aBadCommandLineNeverExitsWithAVerdict(String line, String error) {
        assertThat(run(1, line + " --endpoints=")).contains(error);
    }

    @Test
    void inAPodOfTheChartAFlagWinsOverItsVariable() {
        Map<String, String> pod = Map.of("BINNACLE_STATEFULSET", "etcd", "ETCDCTL_CACERT", "variable");

        assertThat(run(1, "status --endpoints= --cacert=flag", pod)).contains("open flag: no such file");
    }

    @Test
    void aRefusedConnectionIsReportedWithoutWaiting() throws IOException {
        try (Socket bound = new Socket()) {
            bound.bind(new InetSocketAddress(LOOPBACK, 0));
            String status = "status --endpoints=127.0.0.1:" + bound.getLocalPort();

            assertThat(run(1, status + " --command-timeout=1h --user=a:b"))
                    .startsWith("The cluster could not be judged.\n")
                    .contains("connection refused; check that a member is listening there");
            assertThat(run(1, status + " -w fields")).contains("use -w table or -w json");
            String endpoint = "127.0.0.1:" + bound.getLocalPort();
            assertThat(run(1, "doctor --observe=1h --endpoints=" + endpoint + " --backup-metrics=" + endpoint))
                    .contains(
                            "no voter could be checked",
                            "\n    etcdbrctl restore --accept\n",
                            "backup (" + endpoint + "): " + endpoint + " does not answer");
            assertThat(run(1, "member replace a --endpoints=" + endpoint)).contains("connection refused");
        }
    }

    @Test
    void aServerThatNeverAnswersIsGivenUp() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 8, LOOPBACK)) {
            String endpoint = "127.0.0.1:" + silent.getLocalPort();

            assertThat(run(1, "status --command-timeout=200ms --dial-timeout=200ms --endpoints=" + endpoint))
                    .contains("no status from " + endpoint + ": timed out");
            assertThat(run(1, "doctor --command-timeout=1h --dial-timeout=200ms --endpoints=" + endpoint))
                    .contains("timed out");
        }
    }
}
