package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Certificates made by openssl, named for what they are: an authority that may have none below it, and one for the
 * names of inside.example.
 */
class ChainCheckTest {

    private static X509Certificate read(String name) throws IOException, GeneralSecurityException {
        try (InputStream file = ChainCheckTest.class.getResourceAsStream("/constraints/" + name + ".pem")) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(file);
        }
    }

    private static String flaw(List<String> authorities, String... shown) throws IOException, GeneralSecurityException {
        List<X509Certificate> trusted = new ArrayList<>();
        for (String name : authorities) trusted.add(read(name));
        List<X509Certificate> chain = new ArrayList<>();
        for (String name : shown) chain.add(read(name));
        ChainCheck.Flaw flaw = new ChainCheck(trusted, ChainCheck.CLIENT_USAGE).flaw(chain, null);
        return flaw == null ? "" : flaw.text();
    }

    @Test
    void aTrustedAuthoritysPathLengthIsKept() throws Exception {
        assertThat(flaw(List.of("short-root"), "client-direct")).isEmpty();
        assertThat(flaw(List.of("short-root"), "client-below", "intermediate"))
                .isEqualTo("x509: too many intermediates for path length constraint");
    }

    @Test
    void aTrustedAuthoritysNamesAreKept() throws Exception {
        assertThat(flaw(List.of("names-root"), "client-inside")).isEmpty();
        assertThat(flaw(List.of("names-root"), "client-outside"))
                .isEqualTo("x509: a root or intermediate certificate is not authorized to sign for this name");
    }

    @Test
    void anotherWayToAnAuthorityIsTakenWhereOneIsBarred() throws Exception {
        assertThat(flaw(List.of("short-root", "intermediate"), "client-below", "intermediate"))
                .isEmpty();
    }
}
