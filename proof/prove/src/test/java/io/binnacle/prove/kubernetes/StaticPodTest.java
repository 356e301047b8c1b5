package io.binnacle.prove.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.prove.process.Texts;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class StaticPodTest {
    @Test
    void aProbeResolvesItsNamedPortAndHasKubernetesDefaults() {
        StaticPod pod = pod("ports: [{name: probe-port, containerPort: 2381}], "
                + "livenessProbe: {httpGet: {host: 127.0.0.1, port: probe-port, path: /livez}, timeoutSeconds: 15}");

        assertThat(pod.probe("liveness"))
                .contains(new StaticPod.Probe(
                        "http://127.0.0.1:2381/livez",
                        Duration.ZERO,
                        Duration.ofSeconds(15),
                        Duration.ofSeconds(10),
                        3));
        assertThat(pod.probe("startup")).isEmpty();
    }

    @Test
    void settingsThatWouldBeIgnoredAreRefused() {
        assertThatThrownBy(() -> pod("env: [], resources: {limits: {memory: 1Gi}}"))
                .hasMessage("etcd: cannot run [env, limits]");
    }

    private static StaticPod pod(String container) {
        return new StaticPod(
                Texts.yaml("{metadata: {name: etcd}, spec: {hostNetwork: true, containers: [{" + container + "}]}}"));
    }
}
