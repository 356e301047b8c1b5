package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.LongTest;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The unmodified command line from kubeadm's static pod manifest starts our server, the pod's probes succeed, and an
 * upgrade restarts it on its data.
 */
final class KubeadmIT {
    private static final String NODE = "node-1";
    private static final Duration PROBES_MAX = Duration.ofMinutes(4); // the startup probe's 24 tries, 10 s apart

    private final int client = ServerSetup.freePort();
    private final int peer = ServerSetup.freePort();
    private final int metrics = ServerSetup.freePort();

    @LongTest
    @Test
    void theCommandLineOfAStaticPodServesAndItsProbesSucceed(@TempDir Path temp) throws Exception {
        ServerCommand ours = Needs.ourServer();
        String etcdctl = Needs.etcd37().ctl();
        KubeadmPki pki = KubeadmPki.make(temp.resolve("pki"), NODE, ServerSetup.LOOPBACK);
        List<String> flags = manifest(temp);
        System.out.println("kubeadm: " + flags.size() + " flags");
        ServerSetup setup = new ServerSetup(temp.resolve("data"), ServerSetup.LOOPBACK, client, peer, List.of(), flags);

        try (ServerProcess server = ServerProcess.start(ours, setup)) {
            probe("/readyz");
            probe("/livez");
            assertThat(ctl(etcdctl, pki, "put", "/registry/x", "1")).isEqualTo("OK\n");
            assertThat(ctl(etcdctl, pki, "endpoint", "health")).contains("is healthy");
            assertThat(ctl(etcdctl, pki, "member", "list"))
                    .contains("started, " + NODE + ", https://127.0.0.1:" + peer + ", https://127.0.0.1:" + client
                            + ", false");
            assertThat(server.stop()).isIn(0, 143);
        }

        // An upgrade runs the same command line again on the existing data.
        try (ServerProcess server = ServerProcess.start(ours, setup)) {
            probe("/readyz");
            assertThat(ctl(etcdctl, pki, "get", "/registry/x", "--print-value-only"))
                    .isEqualTo("1\n");
            assertThat(server.stop()).isIn(0, 143);
        }
    }

    /** The flags that kubeadm 1.36 writes on init, with this test's paths and ports. */
    private List<String> manifest(Path temp) throws IOException {
        List<String> flags = new ArrayList<>();
        List<String> rows = Files.readAllLines(Needs.shared().resolve("conformance/kubeadm-etcd-flags.tsv"));
        for (String row : rows.subList(1, rows.size())) {
            String[] columns = row.split("\t", -1);
            boolean always = columns[2].startsWith("always") || columns[0].equals("--snapshot-count");
            boolean sinceNow =
                    columns[0].equals("--feature-gates") || columns[0].equals("--watch-progress-notify-interval");
            if (always || sinceNow) flags.add(columns[0] + "=" + filled(columns[1], temp));
        }
        flags.add("--initial-cluster=" + NODE + "=https://127.0.0.1:" + peer);
        return flags;
    }

    private String filled(String template, Path temp) {
        return template.replace("<ADVERTISE_IP>", ServerSetup.LOOPBACK)
                .replace("<NODE_NAME>", NODE)
                .replace("<CERT_DIR>", temp.resolve("pki").toString())
                .replace("<etcd.local.dataDir>", temp.resolve("data").toString())
                .replace(":2379", ":<client>")
                .replace(":2380", ":<peer>")
                .replace(":2381", ":" + metrics)
                .replace("<client>", Integer.toString(client))
                .replace("<peer>", Integer.toString(peer));
    }

    private void probe(String path) {
        Waiting.until("the probe of " + path, PROBES_MAX, () -> status(path) == 200);
    }

    private int status(String path) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + metrics + path))
                    .timeout(Duration.ofSeconds(15))
                    .build();
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException notYet) {
            return 0;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    private String ctl(String etcdctl, KubeadmPki pki, String... words) {
        List<String> line = new ArrayList<>(List.of(
                etcdctl,
                "--endpoints=https://127.0.0.1:" + client,
                "--cacert=" + pki.certificate("ca"),
                "--cert=" + pki.certificate("healthcheck-client"),
                "--key=" + pki.key("healthcheck-client")));
        line.addAll(List.of(words));
        return ToolRun.of(line).output();
    }
}
