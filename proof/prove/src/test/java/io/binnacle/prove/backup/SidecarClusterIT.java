package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.Waiting;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sidecar's duties in a cluster of real etcd and Binnacle. */
@LongTest
@Covers(seconds = 10, paths = "etcdbrctl/sidecar/")
class SidecarClusterIT {
    @TempDir
    private Path home;

    private void serve(Pod pod, String... more) {
        Stream<String> usual = Stream.of(
                "--endpoints=" + pod.clientUrl(),
                "--data-dir=" + pod.dataDir,
                "--store-folder=" + home.resolve("bucket"));
        pod.serve(Stream.concat(usual, Stream.of(more)).toList());
    }

    private static void startAsWrapperDoes(Pod pod) throws IOException {
        pod.get("/initialization/start");
        assertThat(pod.awaitInitialization()).as(pod::log).isEqualTo("Successful");
        pod.launch(pod.await("/config", config -> !config.isEmpty()));
        Waiting.until(
                "a vote for " + pod.name,
                Pod.PATIENCE,
                Duration.ofMillis(200),
                () -> !pod.status().getIsLearner());
    }

    @Test
    void aClusterGrowsReplacesADamagedMemberAndIsDefragmented() throws IOException {
        try (Pod first = new Pod(home, 0);
                Pod second = new Pod(home, 1, Needs.ourServer());
                Pod third = new Pod(home, 2)) {
            List<Pod> all = List.of(first, second, third);
            for (Pod pod : all) {
                // Without the check, etcd accepts a change at once instead of five seconds after the last.
                Files.writeString(
                        pod.configFile(),
                        pod.sharedConfig(pod == first ? List.of(first) : all)
                                + "strict-reconfig-check: false\nheartbeat-interval: 200\nelection-timeout: 2000\n");
                serve(pod);
                startAsWrapperDoes(pod);
                pod.put(pod.name, "joined");
            }
            long formerId = third.status().getHeader().getMemberId();
            third.member().stop();
            checkARenamedMemberKeepsItsData(third);
            MemberDamage.flipLogBit(third.dataDir);
            startAsWrapperDoes(third);

            assertThat(third.status().getHeader().getMemberId()).isNotEqualTo(formerId);
            assertThat(third.client().read(Kv.get(first.name)).getCount()).isOne();
            assertThat(third.dataDir).isDirectoryContaining("glob:**/quarantine-*");
            assertThat(third.get("/metrics"))
                    .contains(
                            "etcdbr_cluster_size 3",
                            "etcdbr_member_remove_duration_seconds_count{succeeded=\"true\"} 1");
            all.forEach(Pod::stopSidecar);
            checkDefragmentation(all);
        }
    }

    private static void checkARenamedMemberKeepsItsData(Pod pod) throws IOException {
        Path renamed = Files.writeString(
                pod.folder.resolve("renamed.yaml"),
                Files.readString(pod.configFile()).replace(pod.name, "renamed"));
        pod.environment.putAll(Map.of("ETCD_CONF", renamed.toString(), "POD_NAME", "renamed"));
        assertThat(pod.run(List.of("initialize", "--endpoints=" + pod.clientUrl(), "--data-dir=" + pod.dataDir))
                        .await(Pod.PATIENCE))
                .isZero();
        assertThat(pod.dataDir).isDirectoryNotContaining("glob:**/quarantine-*");
    }

    private void checkDefragmentation(List<Pod> all) {
        RunningTool tool = all.getFirst()
                .run(List.of(
                        "snapshot",
                        "--endpoints=" + all.getFirst().clientUrl(),
                        "--store-folder=" + home.resolve("bucket"),
                        "--defragmentation-schedule=@every 1s"));
        Pattern round = Pattern.compile(
                "(?s)Defragmented (\\S+)\".*?Defragmented (\\S+)\".*?leadership away from (\\S+)\".*?Defragmented"
                        + " \\3\"");
        try {
            Waiting.until(
                    "a round of defragmentation",
                    Pod.PATIENCE,
                    () -> round.matcher(tool.errors()).find());
        } finally {
            tool.await(Duration.ZERO);
            tool.await(Pod.PATIENCE);
        }
        for (Pod pod : all) pod.member().log().await("finished defragment", Pod.PATIENCE);
    }

    @Test
    void aChangedPeerUrlReachesTheClusterAndTheWrapperRestartsTheMember() throws Exception {
        BlockingQueue<String> stops = new LinkedBlockingQueue<>();
        WebServer.Handler stop = request -> {
            stops.add(request.method());
            return Response.empty(200);
        };
        try (Pod pod = new Pod(home, 0);
                WebServer wrapper = WebServer.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Map.of("/stop", stop),
                        Pod.ERRORS)) {
            String secure = pod.peerUrl().replace("http:", "https:");
            pod.launch(pod.ownConfig(List.of(pod)));
            Files.writeString(pod.configFile(), pod.sharedConfig(List.of(pod)).replace(pod.peerUrl(), secure));
            serve(pod, "--use-etcd-wrapper", "--etcd-wrapper-port=" + wrapper.port());

            assertThat(stops.poll(2, TimeUnit.MINUTES)).isEqualTo("POST");
            MemberListResponse list = pod.client().members().orThrow();
            assertThat(list.getMembers(0).getPeerURLsList()).containsExactly(secure);
        }
    }
}
