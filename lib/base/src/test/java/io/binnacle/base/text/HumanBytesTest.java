package io.binnacle.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HumanBytesTest {

    @ParameterizedTest
    @CsvSource({
        "0, 0 B",
        "9, 9 B",
        "999, 999 B",
        "1000, 1.0 kB",
        "1050, 1.1 kB",
        "9949, 9.9 kB",
        "9950, 10 kB",
        "9987, 10 kB",
        "10500, 10 kB",
        "11500, 12 kB",
        "11550, 12 kB",
        "24576, 25 kB",
        "999449, 999 kB",
        "999450, 1000 kB",
        "999950, 1000 kB",
        "1000000, 1.0 MB",
        "11534336, 12 MB",
        "375824384, 376 MB",
        "2147483648, 2.1 GB",
        "9223372036854775807, 9.2 EB",
        "-1, 18 EB"
    })
    void twoDigitsAndAUnit(long bytes, String expected) {
        assertThat(HumanBytes.format(bytes)).isEqualTo(expected);
    }
}
