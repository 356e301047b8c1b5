package io.binnacle.etcd.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.etcd.flags.FlagValue.Invalid;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Numbers and durations are parsed with Go's syntax. */
class FlagValueTest {

    @Test
    void integersAreReadInEveryNotationOfGo() throws Invalid {
        assertThat((long) FlagValue.INT.read("42")).isEqualTo(42);
        assertThat((long) FlagValue.INT.read("-42")).isEqualTo(-42);
        assertThat((long) FlagValue.INT.read("0x10")).isEqualTo(16);
        assertThat((long) FlagValue.INT.read("010")).isEqualTo(8);
        assertThat((long) FlagValue.INT.read("0o17")).isEqualTo(15);
        assertThat((long) FlagValue.INT.read("0b101")).isEqualTo(5);
        assertThat((long) FlagValue.INT.read("1_000")).isEqualTo(1000);
        assertThat((long) FlagValue.INT.read("0x_1F")).isEqualTo(31);
        assertThat((long) FlagValue.INT.read("0_7")).isEqualTo(7);
        assertThat((long) FlagValue.INT.read("-9223372036854775808")).isEqualTo(Long.MIN_VALUE);
        assertThat((long) FlagValue.UINT.read("9223372036854775807")).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void whatIsNoIntegerInGoIsNoneHere() {
        for (String word :
                new String[] {"", "-", "1.5", "abc", "1_", "_1", "1__0", "08", "0x", "0b2", "0x_", "1e3", " 1"}) {
            assertThatThrownBy(() -> FlagValue.INT.read(word))
                    .as(word)
                    .isInstanceOf(Invalid.class)
                    .hasMessage("parse error");
        }
        assertThatThrownBy(() -> FlagValue.INT.read("9223372036854775808")).hasMessage("value out of range");
        assertThatThrownBy(() -> FlagValue.UINT.read("18446744073709551616")).hasMessage("value out of range");
        assertThatThrownBy(() -> FlagValue.UINT.read("-1")).hasMessage("parse error");
    }

    @Test
    void durationsAreReadLikeGos() throws Invalid {
        assertThat((long) FlagValue.DURATION.read("1h30m")).isEqualTo(TimeUnit.MINUTES.toNanos(90));
        assertThat((long) FlagValue.DURATION.read("1.5h")).isEqualTo(TimeUnit.MINUTES.toNanos(90));
        assertThat((long) FlagValue.DURATION.read("300ms")).isEqualTo(TimeUnit.MILLISECONDS.toNanos(300));
        assertThat((long) FlagValue.DURATION.read("-3s")).isEqualTo(-TimeUnit.SECONDS.toNanos(3));
        assertThat((long) FlagValue.DURATION.read(".5s")).isEqualTo(TimeUnit.MILLISECONDS.toNanos(500));
        assertThat((long) FlagValue.DURATION.read("1.s")).isEqualTo(TimeUnit.SECONDS.toNanos(1));
        assertThat((long) FlagValue.DURATION.read("1us1µs1μs1ns")).isEqualTo(3001);
        assertThat((long) FlagValue.DURATION.read("0")).isZero();
        for (String word : new String[] {"", "5", "1d", "s", ".s", "1h ", "-", "3000000h"}) {
            assertThatThrownBy(() -> FlagValue.DURATION.read(word)).as(word).isInstanceOf(Invalid.class);
        }
    }
}
