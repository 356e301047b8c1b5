package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.EtcdCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ControlPlaneHostTest {
    @TempDir
    Path root;

    private String write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text).toString();
    }

    @Test
    void aKubeadmHostIsReachedThroughTheMountsOfItsApiServer() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.builder().withSsl(true).start()) {
            write("srv/pki/etcd/ca.crt", Files.readString(cluster.certificate()));
            write(
                    "srv/keys.yaml",
                    "{kind: EncryptionConfiguration, resources: [{resources: [secrets], providers: [identity: {}]}]}");
            write("etc/kubernetes/manifests/kube-apiserver.yaml", """
                spec:
                  containers:
                  - name: kube-apiserver
                    command: [kube-apiserver, "--etcd-servers=%s", --etcd-cafile=/pki/etcd/ca.crt]
                    args: [--etcd-prefix, own, --encryption-provider-config=/pki/enc.yaml]
                    volumeMounts: [{name: enc, mountPath: /pki/enc.yaml}, {name: pki, mountPath: /pki}]
                  volumes: [{name: pki, hostPath: {path: /srv/pki}}, {name: enc, hostPath: {path: /srv/keys.yaml}}]
                """.formatted(
                            cluster.clientEndpoints().getFirst()));
            assertThat(new ControlPlaneHost(root).flags()).containsKey("endpoints");
            try (RunningConsole console = RunningConsole.start("--host-root", root)) {
                assertThat(console.tree().get("keys").asInt()).isZero();
                assertThat(console.get("/api/about").text()).contains("\"decrypts\":true", "\"/own/\"");
                int port = URI.create(console.origin()).getPort();
                assertThat(console.log()).contains("ssh -L " + port + ":127.0.0.1:" + port + " ");
                assertThat(ConsoleCommand.orAnyPort(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                                .getPort())
                        .isZero();
            }
        }
    }

    @Test
    void theBackupServiceGivesItsClusterAndItsStoreButNotToAnotherCluster() throws IOException {
        assertThat(Run.of("get", "/a", "--host-root", root).failure()).contains("--host-root has no files");
        try (EtcdCluster cluster = EtcdCluster.builder().start()) {
            String url = cluster.clientEndpoints().getFirst().toString();
            Path store = root.resolve("backups");
            Run.ofEtcdctl(url, "put", "/a", "precious").ok();
            Run.backUp(url, store);
            Run.ofEtcdctl(url, "del", "/a").ok();
            Run.ofEtcdctl(url, "compact", 3).ok();
            Run.ofEtcdctl(url, "user", "add", "root:hunter2").ok();
            Run.ofEtcdctl(url, "auth", "enable").ok();
            write("etc/etcd/etcdbrctl.env", """
                ETCDBRCTL_FLAGS=--store-folder=%s --keep-daily=3 --etcd-username=root --etcd-password-file=%s
                ETCDCTL_ENDPOINTS=%s
                """.formatted(store, write("password", "hunter2\n"), url));

            try (RunningConsole console = RunningConsole.start("--host-root", root)) {
                assertThat(console.log()).contains("--store-folder=" + store).doesNotContain("hunter2");
            }
            Run.of("put-back", "--etcd-key=/a", "--at=2", "-y", "--host-root", root)
                    .ok();
            Run read = Run.of("get", "/a", "--host-root", root);
            assertThat(read.ok()).contains("precious");
            assertThat(read.err()).doesNotContain("--store-folder");
            String other = "--endpoints=" + url + "," + url;
            assertThat(Run.of("get", "/a", "--at=2", "--host-root", root, other).refusal())
                    .doesNotContain("--store-folder", "--password");

            Path settings = root.resolve("etc/etcd/etcdbrctl.env");
            String key = "--encryption-key-file=" + root.resolve("absent");
            Files.writeString(settings, Files.readString(settings).replace("--keep-daily=3", key));
            Run keyless = Run.of("get", "/a", "--at=4", "--host-root", root);
            assertThat(keyless.ok()).contains("precious");
            assertThat(keyless.err()).contains("without the backup service's store");
            assertThat(Run.of("get", "/a", "--at=4", "--host-root", root, "--store-folder=" + store)
                            .refusal())
                    .contains("--encryption-key-file");
        }
    }

    @Test
    void k3sHasItsFilesInItsDataDirectoryUnlessItUsesSqlite() throws IOException {
        ControlPlaneHost host = new ControlPlaneHost(root);
        assertThat(host.flags()).isEmpty();
        write("var/lib/rancher/k3s/server/db/state.db", "");
        assertThatThrownBy(host::flags).hasMessageContaining("SQLite");
        write("etc/rancher/k3s/config.yaml", "{data-dir: /k3s, kube-apiserver-arg: [etcd-prefix=/own]}");
        write("k3s/server/db/etcd/member/snap/db", "");
        String keys = write("k3s/server/cred/encryption-config.json", "");
        assertThat(host.flags())
                .containsEntry("encryption-config", keys)
                .containsEntry("kubernetes-prefix", "/own")
                .containsEntry("cert", root + "/k3s/server/tls/etcd/client.crt")
                .containsKeys("endpoints", "cacert", "key");
    }
}
