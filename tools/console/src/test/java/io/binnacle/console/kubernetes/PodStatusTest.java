package io.binnacle.console.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.kubernetes.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class PodStatusTest {
    @ParameterizedTest
    @CsvSource({"False, 111", "True, 11"})
    void theRestartsOfAnInitContainerCountUntilThePodIsInitialized(String initialized, String restarts) {
        String json = """
            {"spec": {"initContainers": [{"name": "init"}, {"name": "sidecar", "restartPolicy": "Always"}],
                      "containers": [{"name": "app"}]},
             "status": {"conditions": [{"type": "Initialized", "status": "%s"}],
                        "initContainerStatuses": [{"name": "init", "restartCount": 100},
                                                  {"name": "sidecar", "restartCount": 10}],
                        "containerStatuses": [{"name": "app", "restartCount": 1}]}}
            """.formatted(initialized);
        Node pod = new Decoder(KubernetesPrefixes.USUAL, EncryptionConfig.EMPTY)
                .decode(Bytes.utf8("/registry/pods/a/b"), Bytes.utf8(json), 1)
                .tree();

        assertThat(PodStatus.restarts(pod)).isEqualTo(restarts);
    }
}
