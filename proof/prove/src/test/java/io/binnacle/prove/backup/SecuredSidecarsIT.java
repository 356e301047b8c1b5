package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two sidecars where everything is protected: the members by mutual TLS and a password, the API by TLS and a token. */
@Covers(
        seconds = 15,
        paths = {"etcdbrctl/sidecar/", "toolkit/web/"})
class SecuredSidecarsIT {

    @TempDir
    private Path home;

    private final int leaderPort = ServerSetup.freePort();
    private final int learnerPort = ServerSetup.freePort();

    @LongTest
    @Test
    void aLearnerIsPromotedAndItsSidecarPassesRequestsOn() throws Exception {
        try (Pod leader = new Pod(home, 0);
                Pod learner = new Pod(home, 1)) {
            List<Pod> both = List.of(leader, learner);
            leader.makeCertificate();
            Path keys = leader.folder;
            launch(leader, leader.ownConfig(List.of(leader)), leaderPort, keys);
            leader.put("kept", "value");
            leader.client().addLearner(learner.peerUrl()).orThrow();
            launch(learner, learner.ownConfig(both) + "initial-cluster-state: existing\n", learnerPort, keys);
            assertThat(learner.status().getIsLearner()).isTrue();
            leader.client().requireLogins("secret");

            Files.writeString(home.resolve("token"), "open-sesame\n");
            for (Pod pod : both) Files.writeString(pod.configFile(), pod.sharedConfig(both));
            leader.serve(flags(leader, leaderPort, keys), "127.0.0.1", ServerSetup.freePort());
            learner.serve(flags(learner, learnerPort, keys), "127.0.0.2", leader.port());
            learner.awaitLog("Promoted " + learner.name);
            leader.awaitLog("verified that revision 2");

            Waiting.untilText("\"lastRevision\":2", Pod.PATIENCE, () -> askForBase(learner, keys, "open-sesame"));
            assertThat(askForBase(learner, keys, "guess")).contains("needs a login");
        }
    }

    /** Starts a member with a TLS listener for the sidecars, beside the plain one for this test. */
    private static void launch(Pod pod, String config, int port, Path keys) throws IOException {
        pod.launch(config.replace("listen-client-urls: ", "listen-client-urls: " + url(port) + ",")
                        .replace("advertise-client-urls: " + pod.clientUrl(), "advertise-client-urls: " + url(port))
                        .replaceAll("(heartbeat-interval|election-timeout).*\n", "")
                + """
                heartbeat-interval: 200
                election-timeout: 3000
                strict-reconfig-check: false
                bcrypt-cost: 4
                client-transport-security:
                  client-cert-auth: true
                  trusted-ca-file: %s/c
                  cert-file: %<s/c
                  key-file: %<s/k
                """.formatted(keys));
    }

    private static String url(int port) {
        return "https://127.0.0.1:" + port;
    }

    private List<String> flags(Pod pod, int port, Path keys) {
        return List.of(
                "--endpoints=" + url(port),
                "--service-endpoints=" + url(leaderPort),
                "--cacert=" + keys.resolve("c"),
                "--cert=" + keys.resolve("c"),
                "--key=" + keys.resolve("k"),
                "--etcd-username=root",
                "--etcd-password=secret",
                "--server-cert=" + keys.resolve("c"),
                "--server-key=" + keys.resolve("k"),
                "--server-token-file=" + home.resolve("token"),
                "--data-dir=" + pod.dataDir,
                "--store-folder=" + home.resolve("bucket"));
    }

    private static String askForBase(Pod pod, Path keys, String token) {
        List<String> curl = List.of("curl", "-sS", "--max-time", "60", "--noproxy", "*", "-XPOST");
        String url = "https://127.0.0.2:" + pod.port() + "/snapshot/full";
        ToolRun run = ToolRun.of(curl, "--cacert", keys.resolve("c").toString(), "--oauth2-bearer", token, url);
        return run.stdout() + run.stderr();
    }
}
