package io.binnacle.prove.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Release;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.prove.Needs;
import io.binnacle.prove.certificates.TestCertificates;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code bin/binnacle} on running clusters of Binnacle and etcd. */
@Covers(
        seconds = 80,
        paths = {"cli/status/", "client/diagnosis/", "client/status/"})
final class StatusIT {
    private static final Duration SETTLE_MAX = Duration.ofSeconds(90);
    private static final long QUOTA_BYTES = 50_000_000;
    /** Generous timeouts for a busy machine, for commands that no member keeps waiting. */
    private static final String PATIENT = "--command-timeout=1m";

    @TempDir
    private Path temp;

    private static ToolRun binnacle(Map<String, String> variables, String input, String... arguments) {
        String program = Repository.launcher("binnacle");
        return ToolRun.of(
                Stream.concat(Stream.of(program), Stream.of(arguments)).toList(), input, variables);
    }

    /** Asks until the exit code and the members' states are these, since elections take their time. */
    private static JsonNode await(int exit, String states, String endpoints, String... flags) {
        String[] line = Stream.concat(Stream.of("status", "-w", "json"), Stream.of(flags))
                .toArray(String[]::new);
        Supplier<ToolRun> ask = () -> binnacle(Map.of("ETCDCTL_ENDPOINTS", endpoints), "", line);
        ToolRun wanted = Waiting.answer(states, SETTLE_MAX, Duration.ZERO, ask, run -> {
            assertThat(run.stderr()).isEmpty();
            return String.join(" ", of(Texts.json(run.stdout()), "state")).equals(states) && run.exit() == exit;
        });
        return Texts.json(wanted.stdout());
    }

    private static List<String> of(JsonNode status, String field) {
        return status.get("members").findValuesAsText(field);
    }

    private static String etcdctl(String endpoint, String line) {
        return InProcessTool.run(Etcdctl::run, line + " --dial-timeout=1m " + PATIENT + " --endpoints=" + endpoint)
                .output();
    }

    private static void enableAuth(String endpoint) {
        for (String line : List.of("user add root:a", "user add guest:b", "user grant-role root root", "auth enable")) {
            etcdctl(endpoint, line);
        }
    }

    @LongTest
    @ParameterizedTest
    @ValueSource(strings = {"ours ours ours", "3.5 3.5 3.5", "3.6 3.7 ours"})
    void aClusterIsFollowedFromHealthToALostQuorum(String kinds) throws Exception {
        List<String> flags = List.of("--quota-backend-bytes=" + QUOTA_BYTES, "--bcrypt-cost=4");
        try (Cluster cluster = Cluster.found(temp, Needs.servers(kinds), flags)) {
            String first = cluster.address(0);
            JsonNode well = await(0, "healthy healthy healthy", first, PATIENT);
            assertThat(well.get("tolerance").asInt()).isEqualTo(1);
            assertThat(of(well, "id")).contains(well.get("leader").asText());
            assertThat(of(well, "quotaBytes")).hasSize(3).containsOnly(Long.toString(QUOTA_BYTES));
            assertThat(String.join(" ", of(well, "server")))
                    .isEqualTo(kinds.replace("ours", "binnacle").replaceAll("3\\.\\d", "etcd"));

            enableAuth(first);
            await(0, "healthy healthy healthy", first, "--user=guest:b");
            assertThat(await(1, "unchecked", first, "--user=root:wrong", PATIENT)
                            .toString())
                    .contains("authentication failed");

            cluster.process(2).pause();
            JsonNode degraded = await(2, "healthy healthy unreachable", first, "--user=root:a", "--command-timeout=3s");
            assertThat(degraded.get("tolerance").asInt()).isZero();
            cluster.kill(2);
            cluster.kill(1);
            assertThat(await(3, "leaderless", first, "--user=root:a").toString())
                    .contains("no quorum");
        }
    }

    @LongTest
    @Test
    void learnersAlarmsAndOtherClustersAreShownEvenWithoutAQuorum() throws Exception {
        ServerCommand ours = Needs.ourServer();
        try (Cluster cluster = Cluster.foundOne(temp.resolve("a"), Needs.server("3.7"), 2, List.of());
                Cluster other = Cluster.foundOne(temp.resolve("b"), Needs.server("3.7"), 1, List.of())) {
            String first = cluster.address(0);
            assertThat(await(1, "healthy", first + "," + other.address(0), PATIENT)
                            .toString())
                    .contains(other.address(0) + " is not of this cluster");

            etcdctl(first, "member add m1 --learner --peer-urls=" + cluster.peerUrl(1));
            await(2, "unstarted healthy", first); // an id in hexadecimal sorts before m0
            cluster.join(1, ours, cluster.initialCluster());
            JsonNode joined = await(0, "healthy healthy", first);
            assertThat(of(joined, "learner")).containsExactly("false", "true");
            assertThat(await(1, "healthy", cluster.address(1)).toString()).contains("Add a voter to --endpoints");

            String learner = of(joined, "id").getLast();
            var raise = Kv.alarm(true, AlarmType.NOSPACE, Long.parseUnsignedLong(learner, 16));
            EtcdClient.await("an alarm", () -> cluster.client(0).call(raise));
            String alarms = "[{\"type\":\"NOSPACE\",\"member\":\"" + learner + "\"}]";
            assertThat(await(3, "healthy healthy", first).get("alarms")).hasToString(alarms);

            etcdctl(first, "member promote " + learner);
            cluster.kill(1);
            assertThat(await(3, "leaderless unreachable", first).get("alarms")).hasToString(alarms);
        }
    }

    @LongTest
    @Test
    void aMemberThatServesItsMetricsElsewhereIsJudgedByItsApi() throws Exception {
        List<String> flags = List.of("--listen-client-http-urls=http://127.0.0.1:" + ServerSetup.freePort());
        try (Cluster cluster = Cluster.foundOne(temp, Needs.etcd37().server(), 1, flags)) {
            JsonNode status = await(0, "healthy", cluster.address(0));

            assertThat(of(status, "server")).containsExactly("unknown");
            assertThat(of(status, "quotaBytes")).containsExactly(Long.toString(2L << 30));
        }
    }

    @Test
    void statusAndTheDoctorNameTheReleaseThatAMemberRuns() throws Exception {
        ServerSetup setup = ServerSetup.recorded(temp.resolve("data"), List.of());
        try (Node _ = Node.embedded(setup)) {
            Release release = Release.running();
            JsonNode status = await(0, "healthy", setup.clientAddress(), PATIENT);
            Map<String, String> endpoint = Map.of("ETCDCTL_ENDPOINTS", setup.clientAddress());

            assertThat(of(status, "release")).containsExactly(release.version());
            assertThat(of(status, "commit")).containsExactly(release.commit());
            assertThat(of(status, "version")).containsExactly(Release.ETCD);
            assertThat(binnacle(endpoint, "", "status", PATIENT).stdout()).contains("Binnacle " + release.version());
            assertThat(binnacle(endpoint, "", "doctor", PATIENT).stdout()).contains("Binnacle " + release);
        }
    }

    private ServerSetup behindTls(CertificateFolder certificates) {
        return certificates.member(temp.resolve("data"), "server").plus(certificates.flags("peer-", "expired"));
    }

    private static String[] asAlice(CertificateFolder certificates) {
        return Stream.concat(certificates.toolFlags("good").stream(), Stream.of(PATIENT))
                .toArray(String[]::new);
    }

    @Test
    void behindTlsBinnacleShowsItsPeerCertificateToo() throws Exception {
        CertificateFolder certificates = TestCertificates.in(temp);
        ServerSetup setup = behindTls(certificates);
        try (Node _ = Node.embedded(setup)) {
            JsonNode shown = await(2, "healthy", setup.clientAddress(), asAlice(certificates))
                    .get("certificates");

            assertThat(shown.findValuesAsText("subject"))
                    .containsExactlyInAnyOrder("CN=old", "CN=authority", "CN=server", "CN=alice");
            assertThat(shown.get(0).get("state").asText()).isEqualTo("expired");
            assertThat(shown.get(0).get("holders").toString()).contains("default " + certificates.file("expired.crt"));
        }
    }

    @LongTest
    @Test
    void behindTlsEtcdShowsTheCertificateOfItsClientPort() throws Exception {
        CertificateFolder certificates = TestCertificates.in(temp);
        ServerSetup setup = behindTls(certificates);
        try (ServerProcess _ = ServerProcess.start(Needs.etcd37().server(), setup)) {
            String endpoint = setup.clientAddress();
            JsonNode status = await(0, "healthy", endpoint, asAlice(certificates));

            assertThat(of(status, "server")).containsExactly("etcd");
            assertThat(status.get("certificates").findValues("holders"))
                    .map(holders -> holders.get(0).asText())
                    .containsExactlyInAnyOrder("default client port", "--cert", "--cacert");
            assertThat(await(1, "", endpoint, "--cacert=" + certificates.file("other.crt"), PATIENT)
                            .toString())
                    .contains("failed to verify certificate", "check --cacert");
        }
    }

    @LongTest
    @Test
    void takeoverAsksForThePasswordOnceAndNamesAMemberThatIsDown() throws Exception {
        try (Cluster cluster = Cluster.found(temp, 3, Needs.server("3.7"), "--bcrypt-cost=4")) {
            String first = cluster.address(0);
            enableAuth(first);
            cluster.stop(2);
            await(2, "healthy healthy unreachable", first, "--user=root:a");
            Map<String, String> variables = Map.of("ETCDCTL_ENDPOINTS", first, "ETCDCTL_DIAL_TIMEOUT", "10s");
            ToolRun run = binnacle(variables, "a\n", "check", "takeover", "--user=root", PATIENT);

            assertThat(run.exit()).isEqualTo(1);
            assertThat(run.stdout()).containsOnlyOnce("Password: ").containsOnlyOnce("blocker: ");
            assertThat(run.stdout()).contains("blocker: m2 is not responding");
        }
    }

    @Test
    void takeoverChecksAClusterOrADirectoryAsTheOldSpellingsDo() throws Exception {
        ServerSetup recorded = ServerSetup.recorded(temp.resolve("data"), List.of());
        ServerSetup setup = recorded.withFlags(List.of("--advertise-client-urls=http://" + recorded.clientAddress()));
        try (Node _ = Node.embedded(setup)) {
            assertThat(binnacle(Map.of(), "", "check", "takeover", "--endpoints=" + setup.clientAddress(), PATIENT)
                            .output())
                    .startsWith("this cluster can be taken over")
                    .isEqualTo(etcdctl(setup.clientAddress(), "check takeover"));
        }
        assertThat(binnacle(Map.of(), "", "check", "takeover", "--data-dir=" + setup.dataDir())
                        .output())
                .startsWith("this directory can be taken over")
                .isEqualTo(TakeoverCheckTest.check(setup.dataDir()).stdout());
    }
}
