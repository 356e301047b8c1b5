package io.binnacle.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PrefixSurveyTest {
    private final PrefixSurvey survey = new PrefixSurvey(KubernetesPrefixes.USUAL, false);

    private String learn(String keys, boolean whole) {
        for (String key : keys.split(" ", -1)) {
            survey.see(
                    Bytes.utf8(key),
                    key.contains("/namespaces/")
                            ? Values.envelope("v1", "Namespace", Bytes.EMPTY)
                            : Values.envelope("route.openshift.io/v1", "Route", Bytes.EMPTY));
        }
        survey.settle(whole);
        return String.join(" ", survey.prefixes().all());
    }

    @ParameterizedTest
    @CsvSource({
        "/openshift.io/routes/s/r /kubernetes.io/namespaces/s, /kubernetes.io/ /openshift.io/, 0",
        "/a/acme.io/namespaces/x /a/namespaces/s, /a/, 0",
        "/a/namespaces/s /copies.old/routes/s/r, /a/, 1",
        "/a/namespaces/s /calico/resources/v3/projectcalico.org/policies/s/p, /a/, 0",
        "/a/namespaces/s /registry/namespaces/s, /registry/, 1",
        "/a/namespaces/s /registry/events/s/e, /registry/, 0",
        "/a/namespaces/s /b/namespaces/s /openshift.io/routes/s/r, /registry/, 2"
    })
    void onlyThePrefixesOfOneClusterAreChosen(String keys, String chosen, int warnings) {
        assertThat(learn(keys, true)).isEqualTo(chosen);
        assertThat(survey.warnings()).hasSize(warnings);
    }

    @Test
    void aChoiceNeedsAWholeLookAndThenStays() {
        survey.see(Bytes.utf8("/app/namespaces/s"), Bytes.utf8("{\"title\":\"Namespace\"}"));
        assertThat(learn("/a/namespaces/s", false)).isEqualTo("/registry/");
        assertThat(learn("/a/namespaces/s", true)).isEqualTo("/a/");
        assertThat(learn("/registry/namespaces/s", true)).isEqualTo("/a/");
    }
}
