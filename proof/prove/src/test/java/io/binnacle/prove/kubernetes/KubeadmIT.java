package io.binnacle.prove.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.prove.Needs;
import io.binnacle.prove.certificates.OpenSsl;
import io.binnacle.prove.certificates.OpenSsl.Issued;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Http1;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The unmodified command line from kubeadm's static pod manifest starts our server, the pod's probes succeed, and an
 * upgrade restarts it on its data.
 */
@Covers(
        seconds = 25,
        paths = {"etcd/flags/", "etcd/config/", "etcd/http/"})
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
        Path pki = Files.createDirectories(temp.resolve("pki/etcd"));
        issueAll(new OpenSsl(temp), pki);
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
        List<String> rows = Files.readAllLines(SharedFolder.file("conformance/kubeadm-etcd-flags.tsv"));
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
        try {
            return Http1.get(metrics, path).status();
        } catch (IOException notYet) {
            return 0;
        }
    }

    private String ctl(String etcdctl, Path pki, String... words) {
        List<String> line = new ArrayList<>(List.of(etcdctl, "--endpoints=https://127.0.0.1:" + client));
        line.addAll(CertificateFolder.toolFlags(pki, "healthcheck-client"));
        return ToolRun.of(line, words).output();
    }

    /** The certificates as kubeadm creates them: PKCS#1 RSA keys, and one CA for members and clients. */
    private static void issueAll(OpenSsl openssl, Path pki) throws IOException {
        Supplier<String> key = () -> openssl.run("genrsa -traditional 2048", "");
        String client = "extendedKeyUsage=clientAuth";
        String member = client + ",serverAuth|subjectAltName=DNS:" + NODE + ",DNS:localhost,IP:127.0.0.1,IP:::1";
        Issued ca = openssl.issue("/CN=etcd-ca", key.get(), null, "basicConstraints=CA:true", "");
        write(pki, "ca", ca);
        write(pki, "server", openssl.issue("/CN=" + NODE, key.get(), ca, member, ""));
        write(pki, "peer", openssl.issue("/CN=" + NODE, key.get(), ca, member, ""));
        write(pki, "healthcheck-client", openssl.issue("/CN=kube-etcd-healthcheck-client", key.get(), ca, client, ""));
    }

    private static void write(Path pki, String name, Issued issued) throws IOException {
        Files.writeString(pki.resolve(name + ".crt"), issued.certificate());
        Files.writeString(pki.resolve(name + ".key"), issued.key());
    }
}
