package io.binnacle.prove.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.certificates.OpenSsl.Issued;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.ChainCheck;
import io.binnacle.tls.HostNames;
import io.binnacle.tls.PemFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Our parsers and checks give etcd's verdicts, without a connection. {@link SpecimensIT} asks real etcd for them. */
@Covers(seconds = 20, paths = "lib/tls/")
final class SpecimensTest {

    @LongTest
    @Test
    void everySpecimenGetsItsVerdict(@TempDir Path temp) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        Specimens usual = new Specimens(new OpenSsl(temp));
        List<Specimen> all = new ArrayList<>(usual.all());
        all.addAll(new EdgeSpecimens(usual).all);
        for (Specimen each : all) {
            each.writeTo(temp);
            List<X509Certificate> trusted =
                    Authorities.in(temp.resolve("ca.crt"), _ -> {}).current();
            List<X509Certificate> shown = CertifiedKey.in(temp.resolve("tls.crt"), temp.resolve("tls.key"))
                    .chain();
            ChainCheck.Flaw client = new ChainCheck(trusted, ChainCheck.CLIENT_USAGE).flaw(shown, null);
            ChainCheck.Flaw server = new ChainCheck(trusted, ChainCheck.SERVER_USAGE).flaw(shown, "127.0.0.1");
            softly.assertThat(List.of(client == null, server == null))
                    .as("%s: %s, %s", each.name(), client, server)
                    .containsExactly(
                            each.verdict().asClient(true), each.verdict().asServer(true));
        }
        softly.assertAll();
    }

    @Test
    void namesAreReadAsByGo(@TempDir Path temp) throws Exception {
        OpenSsl openssl = new OpenSsl(temp);
        String subject = "/CN=first/O=a+CN=root -multivalue-rdn";
        Issued issued = openssl.issue(subject, openssl.key(OpenSsl.P256), null, "subjectAltName=DNS:a.invalid.", "");
        X509Certificate certificate =
                PemFile.certificates(Bytes.utf8(issued.certificate())).getFirst();

        assertThat(HostNames.commonName(certificate)).isEqualTo("root");
        assertThat(HostNames.covers(certificate, "A.invalid.")).isTrue();
        assertThat(HostNames.covers(certificate, "a.invalid")).isFalse();
    }

    @Test
    void whatOnlyEtcdCanReadIsRefusedWithItsFileAndReason(@TempDir Path temp) throws Exception {
        OpenSsl openssl = new OpenSsl(temp);
        Path certificate = temp.resolve("tls.crt");
        Path key = temp.resolve("tls.key");
        String names = "subjectAltName=critical,IP:127.0.0.1";

        Issued small = openssl.issue("/CN=a", openssl.key("EC -pkeyopt ec_paramgen_curve:P-224"), null, names, "");
        Files.writeString(certificate, small.certificate());
        assertThatThrownBy(() -> Authorities.in(certificate, _ -> {}))
                .hasMessageContainingAll(certificate.toString(), "P-256");

        String threePrimes = openssl.key("RSA -pkeyopt rsa_keygen_bits:1024 -pkeyopt rsa_keygen_primes:3");
        Files.writeString(
                certificate,
                openssl.issue("/CN=a", threePrimes, null, names, "").certificate());
        Files.writeString(key, threePrimes);
        assertThatThrownBy(() -> CertifiedKey.in(certificate, key))
                .hasMessageContainingAll(key.toString(), "two-prime");
    }

    @Test
    void anAuthorityWithOpenSslsTrustSettingsIsRefusedSinceTheyWouldBeIgnored(@TempDir Path temp) throws Exception {
        OpenSsl openssl = new OpenSsl(temp);
        Issued root = openssl.issue("/CN=a", openssl.key(OpenSsl.P256), null, "basicConstraints=CA:true", "");
        String limited = openssl.run("x509 -trustout -addreject clientAuth", root.certificate());
        Path file = Files.writeString(temp.resolve("ca.crt"), limited);

        assertThatThrownBy(() -> Authorities.in(file, _ -> {})).hasMessageContaining("trust settings");
    }
}
