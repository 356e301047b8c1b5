package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.Console;
import io.binnacle.rpc.CertificateMaker;
import io.binnacle.rpc.CertificateMaker.Made;
import io.binnacle.rpc.CertificateMaker.Subject;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mismatched certificate and key files are rejected with the same messages as in etcd's tool. */
class TlsSettingsTest {
    private final Path folder;

    TlsSettingsTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        for (String name : new String[] {"one", "other"}) {
            Subject subject = new Subject("", name, List.of(), false, List.of(Subject.CLIENT));
            Instant now = Instant.now();
            Made made = CertificateMaker.make(
                    subject, "secp256r1", now, now.plus(Duration.ofHours(1)), null, new SecureRandom());
            Files.writeString(folder.resolve(name + ".crt"), made.certificatePem());
            Files.writeString(folder.resolve(name + ".key"), made.keyPem());
        }
        Files.writeString(folder.resolve("junk"), "no PEM");
    }

    private Object context(String certificate, String key) throws Exception {
        Console console = ScriptedMember.console(folder, OutputStream.nullOutputStream());
        return Connector.context(new TlsSettings(true, certificate, key, "", false), console);
    }

    @Test
    void aCertificateAndItsKeyAreTaken() throws Exception {
        assertThat(context("one.crt", "one.key")).isNotNull();
    }

    @Test
    void whatIsWrongWithTheFilesIsSaid() {
        assertThatThrownBy(() -> context("junk", "one.key"))
                .hasMessage("tls: failed to find any PEM data in certificate input");
        assertThatThrownBy(() -> context("one.crt", "junk"))
                .hasMessage("tls: failed to find any PEM data in key input");
        assertThatThrownBy(() -> context("one.crt", "other.key"))
                .hasMessage("tls: private key does not match public key");
    }
}
