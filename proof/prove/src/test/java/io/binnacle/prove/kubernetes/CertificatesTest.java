package io.binnacle.prove.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CertificatesTest {
    private final Path pki;

    CertificatesTest(@TempDir Path temp) {
        pki = temp.resolve("my pki");
    }

    @Test
    void aMemberIsNamedAsAskedAndAClientCannotServe() throws Exception {
        issue("member", "etcd-1", "127.0.0.9").output();
        issue("client", "apiserver").output();

        X509Certificate member = certificate("etcd-1/tls.crt");
        member.verify(certificate("apiserver/ca.crt").getPublicKey());
        assertThat(member.getSubjectAlternativeNames()).contains(List.of(2, "etcd-1"), List.of(7, "127.0.0.9"));
        assertThat(certificate("apiserver/tls.crt").getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(Files.getPosixFilePermissions(pki.resolve("ca.key")))
                .allMatch(bit -> bit.name().startsWith("OWNER"));
    }

    @Test
    void aRenewalKeepsTheKeyAndAFailedOneChangesNothing() throws Exception {
        issue("member", "a").output();
        X509Certificate old = certificate("a/tls.crt");

        assertThat(issue("member", "a", "1.2.3").stderr()).contains("1.2.3");
        assertThat(certificate("a/tls.crt")).isEqualTo(old);
        issue("member", "a").output();

        assertThat(certificate("a/tls.crt")).isNotEqualTo(old);
        assertThat(certificate("a/tls.crt").getPublicKey()).isEqualTo(old.getPublicKey());
    }

    @Test
    void anAuthorityWithoutItsKeyIsNotReplaced() {
        Texts.write(pki.resolve("ca.crt"), "mine");

        assertThat(issue("client", "a").stderr()).contains("ca.key; put it back");
        assertThat(pki.resolve("ca.crt")).hasContent("mine");
    }

    @Test
    void badArgumentsCreateNothing() {
        assertThat(issue("member").exit()).isEqualTo(2);
        assertThat(issue("member", "../a").stderr()).contains("neither a name nor an address");
        assertThat(pki).doesNotExist();
    }

    private ToolRun issue(String... arguments) {
        List<String> command = List.of(Repository.root() + "/packages/tls/certificates", pki.toString());
        return ToolRun.of(command, arguments);
    }

    private X509Certificate certificate(String file) throws Exception {
        return ClientFiles.certificates(pki.resolve(file).toString()).getFirst();
    }
}
