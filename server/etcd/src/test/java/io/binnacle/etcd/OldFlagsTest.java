package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.ConfigFile;
import io.binnacle.etcd.flags.Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Manifests, files and environment variables written for etcd 3.5 and 3.6 are honored. */
class OldFlagsTest {

    private static final String[] KUBEADM = {
        "--advertise-client-urls=https://10.0.0.5:2379",
        "--cert-file=/etc/kubernetes/pki/etcd/server.crt",
        "--client-cert-auth=true",
        "--data-dir=/var/lib/etcd",
        "--initial-advertise-peer-urls=https://10.0.0.5:2380",
        "--initial-cluster=cp1=https://10.0.0.5:2380",
        "--key-file=/etc/kubernetes/pki/etcd/server.key",
        "--listen-client-urls=https://127.0.0.1:2379,https://10.0.0.5:2379",
        "--listen-metrics-urls=http://127.0.0.1:2381",
        "--listen-peer-urls=https://10.0.0.5:2380",
        "--name=cp1",
        "--peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt",
        "--peer-client-cert-auth=true",
        "--peer-key-file=/etc/kubernetes/pki/etcd/peer.key",
        "--peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt",
        "--snapshot-count=10000",
        "--trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt"
    };

    private static ServerConfig configured(List<String> arguments, Map<String, String> environment) throws Exception {
        return Etcd.configure(Flags.parse(arguments), environment, unused -> {});
    }

    private static ServerConfig configured(String... arguments) throws Exception {
        return configured(List.of(arguments), Map.of());
    }

    /**
     * Each row has the flags that a kubeadm adds to the common set. The first is that of Kubernetes 1.29, 1.31 and
     * 1.33, and of 1.34 and 1.35 with another image tag. The second is that of 1.34 and 1.35.
     */
    @ParameterizedTest
    @CsvSource({
        "--experimental-initial-corrupt-check=true, --experimental-watch-progress-notify-interval=5s",
        "--feature-gates=InitialCorruptCheck=true, --watch-progress-notify-interval=5s"
    })
    void theManifestOfEachKubeadmMeansTheSame(String check, String interval) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(KUBEADM));
        arguments.add(check);
        arguments.add(interval);

        ServerConfig config = configured(arguments, Map.of());

        assertThat(config.gates().text()).isEqualTo("InitialCorruptCheck=true");
        assertThat(config.grpc().watchProgressNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(5));
    }

    @Test
    void variablesAndFilesMayHaveTheOldNamesToo() throws Exception {
        ServerConfig variables = configured(
                List.of(),
                Map.of(
                        "ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK",
                        "true",
                        "ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL",
                        "5s",
                        "ETCD_ENABLE_V2",
                        "true"));
        Flags file = ConfigFile.parse("""
            experimental-initial-corrupt-check: true
            experimental-watch-progress-notify-interval: 5000000000
            experimental-snapshot-catch-up-entries: 77
            """);
        file.takeOldNames((old, current) -> {});
        ServerConfig filed = ServerConfig.of(file);

        for (ServerConfig config : new ServerConfig[] {variables, filed}) {
            assertThat(config.gates().initialCorruptCheck()).isTrue();
            assertThat(config.grpc().watchProgressNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(5));
        }
        assertThat(filed.snapshots().snapshotCatchupEntries()).isEqualTo(77);
        assertThat(file.unknownKeys()).isEmpty();
    }

    @Test
    void eachIsToldOfWithWhatToWriteNow() throws Exception {
        Flags flags = Flags.parse(List.of(
                "--experimental-compact-hash-check-enabled",
                "--experimental-compact-hash-check-time=2m",
                "--feature-gates=InitialCorruptCheck=true",
                "--enable-v2=false",
                "--proxy=off"));
        List<String> told = new ArrayList<>();
        flags.takeOldNames((old, now) -> told.add(old + " " + now));

        assertThat(told)
                .containsExactly(
                        "experimental-compact-hash-check-enabled --feature-gates=CompactHashCheck=true",
                        "experimental-compact-hash-check-time --compact-hash-check-time");
        assertThat(flags.text("feature-gates", "")).isEqualTo("InitialCorruptCheck=true,CompactHashCheck=true");
        assertThat(flags.harmless()).containsExactly("enable-v2", "proxy");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--proxy=on",
                "--experimental-corrupt-check-time=1m --corrupt-check-time=2m",
                "--experimental-initial-corrupt-check=true --feature-gates=InitialCorruptCheck=false",
                "--experimental-enable-lease-checkpoint-persist=true"
            })
    void whatWouldMeanSomethingElseIsRefused(String arguments) {
        assertThatThrownBy(() -> configured(arguments.split(" "))).isInstanceOf(ConfigError.class);
    }
}
