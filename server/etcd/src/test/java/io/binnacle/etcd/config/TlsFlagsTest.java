package io.binnacle.etcd.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.etcd.flags.Flags;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cipher suite names are accepted and refused as in etcd. */
class TlsFlagsTest {

    private static TlsFlags with(String suite) throws Exception {
        return TlsFlags.client(Flags.parse(List.of("--cipher-suites=" + suite)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305"})
    void twoSuitesMayOmitTheirHash(String suite) throws Exception {
        assertThat(with(suite).unknownSuite()).isEmpty();
        assertThat(with(suite).fullSuites()).containsExactly(suite + "_SHA256");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS_ECDHE_RSA_WITH_AES_128_GCM", "TLS_CHACHA20_POLY1305"})
    void otherSuitesNeedTheirFullName(String suite) throws Exception {
        assertThat(with(suite).unknownSuite()).isEqualTo(suite);
        assertThat(with(suite + "_SHA256").unknownSuite()).isEmpty();
    }
}
