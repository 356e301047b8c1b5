package io.binnacle.etcd.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.etcd.flags.FlagValue.Invalid;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Numbers and durations are parsed with Go's syntax. */
class GoNumbersTest {

    @Test
    void integersAreReadInEveryNotationOfGo() throws Invalid {
        assertThat(GoNumbers.signed("42")).isEqualTo(42);
        assertThat(GoNumbers.signed("-42")).isEqualTo(-42);
        assertThat(GoNumbers.signed("0x10")).isEqualTo(16);
        assertThat(GoNumbers.signed("010")).isEqualTo(8);
        assertThat(GoNumbers.signed("0o17")).isEqualTo(15);
        assertThat(GoNumbers.signed("0b101")).isEqualTo(5);
        assertThat(GoNumbers.signed("1_000")).isEqualTo(1000);
        assertThat(GoNumbers.signed("0x_1F")).isEqualTo(31);
        assertThat(GoNumbers.signed("0_7")).isEqualTo(7);
        assertThat(GoNumbers.signed("-9223372036854775808")).isEqualTo(Long.MIN_VALUE);
        assertThat(GoNumbers.unsigned("9223372036854775807")).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void whatIsNoIntegerInGoIsNoneHere() {
        for (String word :
                new String[] {"", "-", "1.5", "abc", "1_", "_1", "1__0", "08", "0x", "0b2", "0x_", "1e3", " 1"}) {
            assertThatThrownBy(() -> GoNumbers.signed(word))
                    .as(word)
                    .isInstanceOf(Invalid.class)
                    .hasMessage("parse error");
        }
        assertThatThrownBy(() -> GoNumbers.signed("9223372036854775808")).hasMessage("value out of range");
        assertThatThrownBy(() -> GoNumbers.unsigned("18446744073709551616")).hasMessage("value out of range");
        assertThatThrownBy(() -> GoNumbers.unsigned("-1")).hasMessage("parse error");
    }

    @Test
    void durationsAreReadLikeGos() throws Invalid {
        assertThat(GoNumbers.durationNanos("1h30m")).isEqualTo(TimeUnit.MINUTES.toNanos(90));
        assertThat(GoNumbers.durationNanos("1.5h")).isEqualTo(TimeUnit.MINUTES.toNanos(90));
        assertThat(GoNumbers.durationNanos("300ms")).isEqualTo(TimeUnit.MILLISECONDS.toNanos(300));
        assertThat(GoNumbers.durationNanos("-3s")).isEqualTo(-TimeUnit.SECONDS.toNanos(3));
        assertThat(GoNumbers.durationNanos(".5s")).isEqualTo(TimeUnit.MILLISECONDS.toNanos(500));
        assertThat(GoNumbers.durationNanos("1.s")).isEqualTo(TimeUnit.SECONDS.toNanos(1));
        assertThat(GoNumbers.durationNanos("1us1µs1μs1ns")).isEqualTo(3001);
        assertThat(GoNumbers.durationNanos("0")).isZero();
        for (String word : new String[] {"", "5", "1d", "s", ".s", "1h ", "-", "3000000h"}) {
            assertThatThrownBy(() -> GoNumbers.durationNanos(word)).as(word).isInstanceOf(Invalid.class);
        }
    }
}
