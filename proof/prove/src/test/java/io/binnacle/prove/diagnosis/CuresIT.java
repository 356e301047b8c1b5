package io.binnacle.prove.diagnosis;

import static io.binnacle.prove.Needs.server;
import static io.binnacle.prove.process.InProcessTool.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.cli.Binnacle;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.io.DataLayout;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.EmbeddedServer;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code binnacle doctor}, {@code member replace} and {@code recover} on members of Binnacle and of etcd. */
@Covers(
        seconds = 30,
        paths = {"tools/cli/src/main", "client/diagnosis/"})
final class CuresIT {
    private static final Duration SETTLE_MAX = Duration.ofSeconds(90);
    /** Generous timeouts for a busy machine, for commands that no member keeps waiting. */
    private static final String PATIENT = " --dial-timeout=1m --command-timeout=1m";
    /** Turns off the servers' checks of membership changes, so only the command's own apply and nothing waits. */
    private static final String TRUSTING = "--strict-reconfig-check=false";

    @TempDir
    private Path temp;

    private static String binnacle(int exit, String line) {
        ToolRun run = run(Binnacle::run, line);
        assertThat(run.exit()).as("%s", run).isEqualTo(exit);
        return run.stdout();
    }

    /** Runs until the output has this text, since elections take their time. */
    private static ToolRun await(String text, String line) {
        return Waiting.answer(
                text,
                SETTLE_MAX,
                Duration.ofMillis(200),
                () -> run(Binnacle::run, line),
                run -> run.stdout().contains(text));
    }

    @LongTest
    @ParameterizedTest
    @ValueSource(strings = {"ours", "3.7"})
    void theDoctorsCommandsCureAFullDatabase(String kind) throws Exception {
        List<String> flags = new ArrayList<>(List.of("--quota-backend-bytes=2000000"));
        if (kind.equals("ours")) flags.add("--autopilot=off");
        try (Cluster cluster = Cluster.foundOne(temp, server(kind), 1, flags)) {
            String at = " --endpoints=" + cluster.address(0) + PATIENT;
            for (String key : List.of("/registry/pods/a/1", "/registry/pods/b/1", "/registry/flat", "top"))
                cluster.client(0).awaitPut(key, "v");
            var large = Kv.put("/registry/hot/1", "x".repeat(100_000)).build();
            Waiting.until(
                    "a full database",
                    SETTLE_MAX,
                    () -> cluster.client(0).put(large) instanceof CallResult.Failed<?> failed
                            && failed.message().contains("space exceeded"));

            String doctor = "doctor -w json --observe=0" + at;
            await("/registry/hot/", doctor); // our member counts its prefixes at most once a second
            ToolRun full = await("\"history\"", doctor);
            JsonNode report = Texts.json(full.stdout());
            assertThat(full.exit()).isEqualTo(3);
            assertThat(report.at("/prefixes/0/name").asText()).isEqualTo("/registry/hot/");
            assertThat(report.at("/prefixes/0/bytes").asLong()).isBetween(100_000L, 101_000L);
            assertThat(report.get("prefixes").findValuesAsText("name")).contains("/registry/pods/");
            assertThat(report.at("/members/0/syncSeconds").asDouble()).isPositive();

            for (JsonNode command : report.at("/findings/0/cure")) {
                run(Etcdctl::run, command.asText().substring("etcdctl ".length()) + at)
                        .output();
            }
            cluster.client(0).awaitPut("top", "w");
            assertThat(await("no growth", "doctor --observe=200ms" + at).stdout())
                    .doesNotContain("critical");
        }
    }

    @LongTest
    @ParameterizedTest
    @ValueSource(strings = {"ours", "3.7"})
    void aMemberIsReplacedAndALostQuorumRecovered(String kind) throws Exception {
        replaceAndRecover(server(kind), List.of(TRUSTING), "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ours", "3.5", "3.6", "3.7"})
    @FullTest
    void replacementAndRecoveryWorkWithTheServersOwnChecksAndALogin(String kind) throws Exception {
        replaceAndRecover(server(kind), List.of("--bcrypt-cost=4"), " --user=root:a");
    }

    private void replaceAndRecover(ServerCommand server, List<String> flags, String user) throws Exception {
        try (Cluster cluster = Cluster.found(temp, Collections.nCopies(3, server), flags)) {
            String at = " --endpoints=" + cluster.address(0) + user;
            if (!user.isEmpty()) {
                cluster.client(0).awaitReads();
                cluster.client(0).requireLogins("a");
                cluster.logIn("root", "a");
            }
            cluster.lead(0);
            replace(cluster, server, at);
            recover(cluster, server, at);
        }
    }

    private static void replace(Cluster cluster, ServerCommand server, String at) throws Exception {
        assertThat(binnacle(0, "member replace m2" + at + PATIENT)).contains("nothing was done");
        // A recovery reads the others' client URLs from the database. A member that has just started may not have
        // committed them. A defragmentation commits them.
        cluster.client(2).awaitReads();
        EtcdClient.await("a defragmentation", cluster.client(2)::defragment);
        cluster.kill(2);
        assertThat(await("binnacle member replace m2", "doctor --observe=0" + at)
                        .exit())
                .isEqualTo(2);
        String survivor = "recover --data-dir=" + cluster.setup(2).dataDir() + " --lost=m0,m1";
        assertThat(binnacle(1, survivor + PATIENT)).contains("the cluster has a quorum");

        cluster.wipe(2);
        cluster.move(2);
        String begun = binnacle(1, "member replace m2 --wait=0 --peer-urls=" + cluster.peerUrl(2) + at + PATIENT);
        assertThat(begun).containsSubsequence("Removed m2", "Added the learner", "--initial-cluster=", "To go on");
        cluster.join(2, server, begun.replaceFirst("(?s).*--initial-cluster=(\\S+).*", "$1"));
        assertThat(binnacle(0, "member replace m2 --wait=90s" + at + PATIENT)).endsWith("m2 is a healthy voter.\n");
    }

    private static void recover(Cluster cluster, ServerCommand server, String at) throws Exception {
        String recover = "recover --data-dir=" + cluster.setup(0).dataDir();
        assertThat(binnacle(1, recover)).contains("a member is running");
        cluster.lead(0);
        ResponseHeader before = cluster.client(0).awaitPut("acknowledged", "v").getHeader();
        long revision = before.getRevision();
        cluster.kill(1);
        cluster.kill(2);
        assertThat(await("no quorum", "doctor --command-timeout=2s" + at).exit())
                .isEqualTo(3);
        cluster.kill(0);

        assertThat(binnacle(1, recover)).contains("would be lost", "--survivor=m0=", "give --lost=m1,m2");
        assertThat(binnacle(0, recover + " --lost=m1,m2")).contains("Recovered", "binnacle member replace m1");
        cluster.launch(1, server); // it was not lost after all, and must not disturb the new cluster
        cluster.start(0, server);
        // etcd blocks on a token whose index is beyond its log, as the old token's is after the recovery
        if (at.contains("--user") && server.isEtcd()) cluster.logIn("root", "a");
        RangeResponse read = cluster.client(0).awaitGet("acknowledged");
        assertThat(read.getKvs(0).getModRevision()).isEqualTo(revision);
        assertThat(read.getHeader().getRevision()).isEqualTo(revision + 1_000_000_000);
        assertThat(read.getHeader().getRaftTerm()).isGreaterThan(before.getRaftTerm());
        RangeRequest past = Kv.get("acknowledged").setRevision(revision).build();
        assertThat(cluster.client(0).range(past).toString()).contains("compacted");
        Waiting.until("m1 to end", SETTLE_MAX, () -> cluster.process(1).exit() != null);
        cluster.client(0).awaitPut("afterwards", "v");
    }

    @LongTest
    @Test
    void aLearnerCanBeTheSurvivor() throws Exception {
        ServerCommand etcd = server("3.7");
        try (Cluster cluster = Cluster.foundOne(temp, etcd, 2, List.of(TRUSTING))) {
            cluster.client(0).awaitPut("key", "v");
            String add = "member replace m1 --learner --peer-urls=" + cluster.peerUrl(1) + " --endpoints="
                    + cluster.address(0) + PATIENT;
            binnacle(1, add + " --wait=0");
            cluster.join(1, etcd, cluster.initialCluster());
            assertThat(binnacle(0, add + " --wait=90s")).contains("m1 is a healthy learner");
            cluster.kill(0);
            cluster.stop(1);

            binnacle(0, "recover --lost=m0 --data-dir=" + cluster.setup(1).dataDir());
            cluster.embed(1, List.of());
            assertThat(cluster.client(1).awaitPut("key", "w").getHeader().getRevision())
                    .isEqualTo(1_000_000_003);
        }
    }

    @Test
    void noMemberStartsBetweenTheRenamesOfARecovery() throws IOException {
        Path marker = temp.resolve(DataLayout.RECOVERY);
        Files.createDirectories(marker.getParent());
        Files.createFile(marker);

        assertThatThrownBy(() -> EmbeddedServer.launch(ServerSetup.recorded(temp, List.of()))
                        .close())
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("run: binnacle recover --data-dir=" + temp);
    }
}
