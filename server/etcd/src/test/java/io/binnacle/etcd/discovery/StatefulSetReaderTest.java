package io.binnacle.etcd.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.member.safety.autopilot.membership.Scale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The calls themselves are proven on a real node. */
class StatefulSetReaderTest {
    private static Scale read(int status, String json) {
        return StatefulSetReader.scaleIn(status, Bytes.utf8(json.replace('\'', '"')));
    }

    @Test
    void podsThatAreStillStoppingAreCounted() {
        assertThat(read(200, "{'spec': {'replicas': 1, 'volumeClaimTemplates': [{}]}, 'status': {'replicas': 3}}"))
                .isEqualTo(new Scale.Known(1, 3));
    }

    @Test
    void dataOnTheHostOutlivesItsPodButTheChartsEmptyDirectoryDoesNot() {
        String set = "{'spec': {'replicas': 3, 'template': {'spec': {'volumes': [{'name': 'h', 'hostPath': {}}%s]}}}}";
        assertThat(read(200, set.formatted("")).isEphemeral()).isFalse();
        assertThat(read(200, set.formatted(", {'name': 'data', 'emptyDir': {}}"))
                        .isEphemeral())
                .isTrue();
    }

    @Test
    void theTemplatesPeerUrlCountsOnlyIfThePodsAreRolled() {
        String set = """
            {'status': {'replicas': 2, 'readyReplicas': 1},
             'spec': {'replicas': 2, 'updateStrategy': {'type': 'RollingUpdate'}, 'template': {'spec': {'containers': [
               {}, {'env': [{'name': 'ETCD_INITIAL_ADVERTISE_PEER_URLS', 'value': 'https://$(NAME):2380'}]}]}}}}
            """;

        assertThat(read(200, set)).isEqualTo(new Scale.Known(2, 2, 1, Optional.of("https://$(NAME):2380"), false));
        assertThat(read(200, set.replace("RollingUpdate", "OnDelete")))
                .isEqualTo(new Scale.Known(2, 2, 1, Optional.empty(), false));
    }

    @Test
    void aStatefulSetThatIsBeingDeletedWantsNoPods() {
        assertThat(read(200, "{'metadata': {'deletionTimestamp': '2026-01-01T00:00:00Z'}, 'spec': {'replicas': 1}}"))
                .isEqualTo(new Scale.Known(0, 0));
    }

    @Test
    void anythingElseIsUnknownAndSaysWhy() {
        assertThat(read(403, "{'message': 'forbidden'}"))
                .isEqualTo(new Scale.Unknown("the API server answers 403: forbidden"));
        assertThat(whyUnknown("<html>")).endsWith("not in JSON");
        assertThat(whyUnknown("{}")).startsWith("spec.replicas");
        assertThat(whyUnknown("{'spec': {'replicas': 4294967297}}")).startsWith("spec.replicas");
        assertThat(whyUnknown("{'spec': {'replicas': 3, 'ordinals': {'start': 2}}}"))
                .startsWith("spec.ordinals");
    }

    private static String whyUnknown(String json) {
        return ((Scale.Unknown) read(200, json)).why();
    }
}
