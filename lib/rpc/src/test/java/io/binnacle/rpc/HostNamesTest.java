package io.binnacle.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.tls.CertificateMaker.Subject;
import io.binnacle.tls.HostNames;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests host name verification and its error messages, which match those etcdctl prints for such certificates. */
class HostNamesTest {

    private static String mismatch(String host, String commonName, String... names) throws Exception {
        Subject subject = new Subject("", commonName, List.of(names), false, List.of(Subject.SERVER));
        return HostNames.mismatch(
                TlsFixtures.certificate(subject, "secp256r1", null).certificate(), host);
    }

    @Test
    void aCommonNameIsNeitherANameNorAnAddress() throws Exception {
        String legacy = "x509: certificate relies on legacy Common Name field, use SANs instead";
        assertThat(mismatch("localhost", "LocalHost")).isEqualTo(legacy);
        assertThat(mismatch("127.0.0.1", "127.0.0.1")).isEqualTo(legacy);
        assertThat(mismatch("[::1]", "::1")).isEqualTo(legacy);
        assertThat(mismatch("127.0.0.1", "localhost"))
                .isEqualTo("x509: cannot validate certificate for 127.0.0.1 because it doesn't contain any IP SANs");
        assertThat(mismatch("localhost", "x"))
                .isEqualTo("x509: certificate is not valid for any names, but wanted to match localhost");
        assertThat(mismatch("localhost", "localhost", "other.example"))
                .isEqualTo("x509: certificate is valid for other.example, not localhost");
    }

    @Test
    void namesAndAddressesAreEachTheirOwn() throws Exception {
        assertThat(mismatch("127.0.0.1", "x", "127.0.0.1")).isEmpty();
        assertThat(mismatch("[0:0::1]", "x", "::1")).isEmpty();
        assertThat(mismatch("LOCALHOST.", "x", "localhost")).isEmpty();
        assertThat(mismatch("127.0.0.1", "x", "localhost")).contains("any IP SANs");
        assertThat(mismatch("localhost", "x", "127.0.0.1")).contains("not valid for any names");
    }

    @Test
    void aStarStandsForOneLeftmostLabel() throws Exception {
        assertThat(mismatch("m1.etcd.example", "x", "*.etcd.example")).isEmpty();
        for (String host : new String[] {"etcd.example", "a.m1.etcd.example", ".etcd.example"}) {
            assertThat(mismatch(host, "x", "*.etcd.example"))
                    .isEqualTo("x509: certificate is valid for *.etcd.example, not " + host);
        }
        assertThat(mismatch("m1.etcd.example", "x", "m*.etcd.example")).isNotEmpty();
        assertThat(mismatch("localhost", "x", "*")).isNotEmpty();
    }
}
