package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.Console;
import io.binnacle.rpc.TlsFixtures;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mismatched certificate and key files are rejected with the same messages as in etcd's tool. */
class TlsSettingsTest {
    private final Path folder;

    TlsSettingsTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        for (String name : List.of("one", "other")) TlsFixtures.write(TlsFixtures.selfSigned(name), folder, name);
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
