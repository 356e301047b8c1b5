package io.binnacle.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandbyNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"far", "site/far", "a+b@c"})
    void theListedNameHoldsTheGivenOneAndTheClientUrls(String name) {
        List<String> urls = List.of("https://[fe80::1%25eth0]:2379", "http://far-1.example:2379");
        String listed = StandbyNames.marked(name, urls);

        assertThat(listed).endsWith(name + "@standby").doesNotContain(",", "=");
        assertThat(StandbyNames.given(listed)).isEqualTo(name);
        assertThat(StandbyNames.clientUrls(listed, List.of())).isEqualTo(urls);
    }

    @Test
    void theNamesOfEarlierReleasesAndOfOtherMembersGoWithThePublishedUrls() {
        List<String> published = List.of("http://h:1");
        assertThat(StandbyNames.given("far@standby")).isEqualTo("far");
        assertThat(StandbyNames.clientUrls("far@standby", published)).isEqualTo(published);
        assertThat(StandbyNames.given("http://x:1/m")).isEqualTo("http://x:1/m");
        assertThat(StandbyNames.clientUrls("http://x:1/m", published)).isEqualTo(published);
    }

    @Test
    void thePathOfASocketFileStaysOutOfTheName() {
        assertThat(StandbyNames.marked("far", List.of("unix:///run/a=b,c"))).isEqualTo("far@standby");
    }
}
