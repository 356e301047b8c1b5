package io.binnacle.api.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import org.junit.jupiter.api.Test;

class RangeTest {

    @Test
    void theEndOfAPrefixIsTheFirstKeyBehindAllThatBeginWithIt() {
        assertThat(Range.prefixEnd(Bytes.utf8("ns/"))).isEqualTo(Bytes.utf8("ns0"));
        assertThat(Range.prefixEnd(Bytes.of(new byte[] {'a', 0x7f})))
                .isEqualTo(Bytes.of(new byte[] {'a', (byte) 0x80}));
        assertThat(Range.prefixEnd(Bytes.of(new byte[] {'a', -1, -1}))).isEqualTo(Bytes.utf8("b"));
        assertThat(Range.prefixEnd(Bytes.of(new byte[] {-1, -1}))).isEqualTo(Range.OPEN_END);
        assertThat(Range.prefixEnd(Bytes.EMPTY)).isEqualTo(Range.OPEN_END);
    }
}
