package io.binnacle.base.url;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpLiteralsTest {

    @ParameterizedTest
    @CsvSource({
        "10.0.0.255,10.0.0.255",
        "::1,::1",
        "[2001:db8::1],2001:db8::1",
        "fe80::1%1,fe80::1",
        "::ffff:1.2.3.4,1.2.3.4"
    })
    void anAddressIsRead(String literal, String shortest) {
        assertThat(IpLiterals.format(IpLiterals.parse(literal))).isEqualTo(shortest);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "localhost", "[localhost]", "1.2.3.256", "1.2.3", "[1.2.3.4]", "1:2", "[::1"})
    void anythingElseIsRefusedAndNotLookedUp(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> IpLiterals.parse(text));
    }
}
