package io.binnacle.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** Tests parsing the output of h2load, as recorded from nghttp2 1.52. */
class ToolOutputTest {

    private static final String H2LOAD = """
        finished in 402.15ms, 24866.34 req/s, 3.01MB/s
        requests: 10000 total, 10000 started, 10000 done, 9998 succeeded, 2 failed, 0 errored, 0 timeout
        status codes: 9998 2xx, 0 3xx, 0 4xx, 2 5xx
        """;

    @Test
    void h2loadsFailuresAreCountedAndItsTimeIsReadInAnyUnit() throws IOException {
        LoadResult result = H2Load.result(H2LOAD, new Histogram(3), 10_000);

        assertThat(result.answered()).isEqualTo(9_998);
        assertThat(result.failed()).isEqualTo(2);
        assertThat(result.nanos()).isEqualTo(402_150_000);
        assertThat(result.millis(50)).isNaN();
    }

    @Test
    void outputThatIsNotUnderstoodIsNoResult() {
        assertThatThrownBy(() -> H2Load.result("panic: no endpoint", new Histogram(3), 1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("panic: no endpoint");
    }
}
