package io.binnacle.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Seed;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

final class GoFormsTest {
    @Test
    void everySequenceOfBytesComesBackFromItsText() {
        long seed = Seed.value();
        RandomGenerator random = new java.util.Random(seed);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = new byte[random.nextInt(12)];
            random.nextBytes(bytes);
            for (int i = 0; i < bytes.length; i++) {
                if (random.nextBoolean()) {
                    bytes[i] = "aé€\uD83D\uDE00".getBytes(java.nio.charset.StandardCharsets.UTF_8)[random.nextInt(10)];
                }
            }
            assertThat(RawText.bytes(RawText.of(bytes))).isEqualTo(bytes);
        }
    }

    @Test
    void quotedFormsAreGos() {
        assertThat(GoQuote.quote("a\"b\\\n\t\u0000é\u2028\u00ad"))
                .isEqualTo("\"a\\\"b\\\\\\n\\t\\x00é\\u2028\\u00ad\"");
        assertThat(GoQuote.quote(new byte[] {(byte) 0xff, 'k'})).isEqualTo("\"\\xffk\"");
    }

    @Test
    void numbersTakeGosPrefixesAndComplainInItsWords() throws GoNumbers.Malformed {
        assertThat(GoNumbers.parseInt("0x10", 0)).isEqualTo(16);
        assertThat(GoNumbers.parseInt("0b1", 0)).isEqualTo(1);
        assertThat(GoNumbers.parseInt("0o7", 0)).isEqualTo(7);
        assertThat(GoNumbers.parseInt("0x1_0", 0)).isEqualTo(16);
        assertThat(GoNumbers.parseInt("-9223372036854775808", 10)).isEqualTo(Long.MIN_VALUE);
        assertThat(GoNumbers.parseUint("ffffffffffffffff", 16)).isEqualTo(-1L);
        assertThatThrownBy(() -> GoNumbers.parseInt("zz", 16))
                .hasMessage("strconv.ParseInt: parsing \"zz\": invalid syntax");
        assertThatThrownBy(() -> GoNumbers.parseInt("9223372036854775808", 10))
                .hasMessage("strconv.ParseInt: parsing \"9223372036854775808\": value out of range");
    }

    @Test
    void durationsAreReadAndWrittenAsGoDoes() throws GoNumbers.Malformed {
        assertThat(GoDuration.format(GoDuration.parse("1h2m3.5s"))).isEqualTo("1h2m3.5s");
        assertThat(GoDuration.format(1_366_466)).isEqualTo("1.366466ms");
        assertThat(GoDuration.format(903_138)).isEqualTo("903.138µs");
        assertThat(GoDuration.format(60_000_000_000L)).isEqualTo("1m0s");
        assertThatThrownBy(() -> GoDuration.parse("5")).hasMessage("time: missing unit in duration \"5\"");
        assertThatThrownBy(() -> GoDuration.parse("abc")).hasMessage("time: invalid duration \"abc\"");
    }

    @Test
    void durationsArePrintedLikeGosAndReadBack() throws GoNumbers.Malformed {
        Map<Long, String> printed = new TreeMap<>(Map.of(
                0L,
                "0s",
                1L,
                "1ns",
                1_500L,
                "1.5µs",
                100_000_000L,
                "100ms",
                1_000_000_000L,
                "1s",
                5_400_000_000_000L,
                "1h30m0s",
                7_200_000_000_000L,
                "2h0m0s",
                60_000_000_000L,
                "1m0s",
                -3_000_000_000L,
                "-3s",
                1_000_000_001L,
                "1.000000001s"));
        for (Map.Entry<Long, String> each : printed.entrySet()) {
            assertThat(GoDuration.format(each.getKey())).isEqualTo(each.getValue());
        }
        long seed = Seed.value();
        Random random = new Random(seed);
        for (int each = 0; each < 2000; each++) {
            long nanos = random.nextLong() >> random.nextInt(63);
            if (nanos == Long.MIN_VALUE) continue;
            assertThat(GoDuration.parse(GoDuration.format(nanos)))
                    .as("-Dtest.seed=%d", seed)
                    .isEqualTo(nanos);
        }
    }

    @Test
    void underscoresNeedNoPrefixButOnlyBaseZeroTakesThem() throws Exception {
        assertThat(GoNumbers.parseInt("1_000", 0)).isEqualTo(1000);
        assertThatThrownBy(() -> GoNumbers.parseInt("1_000", 10)).hasMessageEndingWith("invalid syntax");
    }

    @Test
    void anUnknownCharacterAfterALeadingZeroIsNotAPrefix() {
        for (String text : new String[] {"0.5", "0e1", "0z7", "0_x7", "0_"}) {
            assertThatThrownBy(() -> GoNumbers.parseInt(text, 0), text).hasMessageEndingWith("invalid syntax");
        }
    }

    @Test
    void theMostNegativeDurationIsReadAndWritten() throws Exception {
        assertThat(GoDuration.format(Long.MIN_VALUE)).isEqualTo("-2562047h47m16.854775808s");
        assertThat(GoDuration.parse("-2562047h47m16.854775808s")).isEqualTo(Long.MIN_VALUE);
        assertThat(GoDuration.parse("-9223372036854775808ns")).isEqualTo(Long.MIN_VALUE);
        assertThatThrownBy(() -> GoDuration.parse("9223372036854775808ns")).hasMessageContaining("invalid duration");
    }

    @Test
    void daysAndWeeksCountOnlyWhereTheyAreAskedFor() throws GoNumbers.Malformed {
        assertThat(GoDuration.format(GoDuration.parseWithDays("1w1.5d30m"))).isEqualTo("204h30m0s");
        assertThatThrownBy(() -> GoDuration.parse("1d")).hasMessage("time: unknown unit \"d\" in duration \"1d\"");
    }
}
