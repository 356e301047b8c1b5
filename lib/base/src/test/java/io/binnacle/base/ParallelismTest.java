package io.binnacle.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParallelismTest {

    @ParameterizedTest(name = "{0} processors and {1} MiB of heap")
    @CsvSource({
        "1, 2458, 1, 1",
        "3, 2458, 3, 1",
        "8, 2458, 8, 4",
        "192, 48, 2, 1",
        "192, 64, 2, 1",
        "64, 154, 4, 2",
        "64, 308, 8, 4",
        "64, 616, 18, 9",
        "192, 30720, 32, 16"
    })
    void theHeapCapsTheProcessorsThatAreUsed(int available, long heapMiB, int used, int loops) {
        Parallelism parallelism = Parallelism.of(available, new HeapShares(heapMiB << 20));
        assertThat(parallelism.processors()).isEqualTo(used);
        assertThat(parallelism.half()).isEqualTo(loops);
    }
}
