package io.binnacle.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that a real API server encrypted, with secretbox too, are opened in {@code RecordedObjectsTest}. */
final class KeyringTest {
    private static final Bytes KEY = Bytes.utf8("/registry/pods/shop/web");
    private static final String RIGHT = Base64.getEncoder().encodeToString(new byte[32]);
    private static final String WRONG = "B" + RIGHT.substring(1);

    private final Path file;

    KeyringTest(@TempDir Path temp) {
        file = temp.resolve("encryption.yaml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"key1", "aescbckey-2026-04-16T12:29:38-07:00", "aescbckey-2026-04-16T12:29:38Z"})
    void aLabelHasTheKeysWholeName(String name) {
        String label = "k8s:enc:aescbc:v1:" + name;
        assertThat(EncryptionConfig.label(Bytes.utf8(label + ":12:34"))).isEqualTo(label);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aescbc", "aesgcm"})
    void aValueOpensOnlyWithItsKey(String provider) throws IOException, GeneralSecurityException {
        Bytes sealed = seal(provider, Values.protobuf(Values.POD));
        Decoded opened = decoder(provider, WRONG, RIGHT).decode(KEY, sealed, 1);
        assertThat(opened.text(View.YAML)).contains("kind: Pod");
        assertThat(opened.encryption()).isEqualTo("k8s:enc:" + provider + ":v1:k");

        assertThat(decoder(provider, WRONG).decode(KEY, sealed, 1).note()).contains("does not open");
        Decoded closed = Values.decode(sealed);
        assertThat(closed.note()).contains("give --encryption-config");
        assertThat(closed.text(View.YAML)).endsWith(" bytes, encrypted as k8s:enc:" + provider + ":v1:k)\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"aescbc", "aesgcm"})
    void aCompressedValueIsExpandedAfterItIsDecrypted(String provider) throws IOException, GeneralSecurityException {
        Bytes sealed = seal(provider, Values.compressed(Values.protobuf(Values.POD)));
        assertThat(decoder(provider, RIGHT).decode(KEY, sealed, 1).text(View.YAML))
                .contains("kind: Pod");
    }

    @ParameterizedTest
    @ValueSource(strings = {"aescbc", "aesgcm", "secretbox"})
    void aValueOfAnyLengthThatWasNeverSealedStaysClosed(String provider) throws IOException {
        Decoder decoder = decoder(provider, RIGHT);
        for (int length = 0; length < 100; length++) {
            Bytes value = Bytes.utf8("k8s:enc:" + provider + ":v1:k:" + "x".repeat(length));
            assertThat(decoder.decode(KEY, value, 1).format()).isEqualTo(ValueFormat.ENCRYPTED);
        }
    }

    @Test
    void aBadFileIsRefusedWithoutQuotingAKey() throws IOException {
        assertThatThrownBy(() -> decoder("aescbc", "c2hvcnQ="))
                .hasMessageEndingWith("the secret of the aescbc key \"k\" must be 16, 24 or 32 bytes in Base64");
        Files.writeString(file, "secret: *" + RIGHT);
        assertThatThrownBy(() -> EncryptionConfig.read(file))
                .hasMessageContaining("is no EncryptionConfiguration")
                .hasMessageNotContaining("AAAA");
    }

    private Decoder decoder(String provider, String... secrets) throws IOException {
        StringBuilder text = new StringBuilder("kind: EncryptionConfiguration\nresources:\n- providers:\n");
        for (String secret : secrets)
            text.append("  - %s: {keys: [{name: k, secret: %s}]}\n".formatted(provider, secret));
        return new Decoder(KubernetesPrefixes.USUAL, EncryptionConfig.read(Files.writeString(file, text)));
    }

    private static Bytes seal(String provider, Bytes plain) throws GeneralSecurityException {
        boolean gcm = provider.equals("aesgcm");
        byte[] nonce = new byte[gcm ? 12 : 16];
        Cipher cipher = Cipher.getInstance(gcm ? "AES/GCM/NoPadding" : "AES/CBC/PKCS5Padding");
        cipher.init(
                Cipher.ENCRYPT_MODE,
                new SecretKeySpec(new byte[32], "AES"),
                gcm ? new GCMParameterSpec(128, nonce) : new IvParameterSpec(nonce));
        if (gcm) cipher.updateAAD(KEY.toByteArray());
        byte[] text = cipher.doFinal(plain.toByteArray());
        return Values.message(out -> {
            out.raw(Bytes.utf8("k8s:enc:" + provider + ":v1:k:"));
            out.raw(Bytes.of(nonce));
            out.raw(Bytes.of(text));
        });
    }
}
