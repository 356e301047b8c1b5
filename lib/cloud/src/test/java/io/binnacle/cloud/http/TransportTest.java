package io.binnacle.cloud.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransportTest {
    @ParameterizedTest
    @CsvSource({"3, 3", "86400, 20", "999999999999999999, 20", "-1, 0"})
    void aPauseThatAStoreAsksForIsBounded(String asked, long seconds) {
        var headers = HttpHeaders.of(Map.of("retry-after", List.of(asked)), (name, value) -> true);
        assertThat(Transport.askedPauseNanos(headers)).isEqualTo(TimeUnit.SECONDS.toNanos(seconds));
    }
}
