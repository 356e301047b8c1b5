package io.binnacle.etcdbrctl.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.format.Change;
import io.binnacle.etcdbrctl.fixture.ShopCluster;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.Diff;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.kubernetes.View;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decoder on the values of the {@link ShopCluster}. */
final class ShopValuesTest extends StoredValueCases {
    private final Decoder decoder;

    ShopValuesTest(@TempDir Path temp) throws IOException {
        decoder = new Decoder(KubernetesPrefixes.USUAL, EncryptionConfig.read(ShopCluster.encryptionConfig(temp)));
    }

    @Override
    List<KeyValue> values() {
        return ShopCluster.changes().stream()
                .filter(change -> !change.delete())
                .map(Change::pair)
                .toList();
    }

    @Override
    Decoder decoder() {
        return decoder;
    }

    @Test
    void aSecretThatWentFromSecretboxToAesHasNoDiff() {
        List<Decoded> rotated = values().stream()
                .filter(pair -> pair.key().toUtf8().equals("/registry/secrets/shop/rotated"))
                .map(decoder::decode)
                .toList();
        assertThat(rotated)
                .map(Decoded::encryption)
                .containsExactly("k8s:enc:secretbox:v1:secretbox-1", "k8s:enc:aescbc:v1:aescbc-1");
        assertThat(rotated.getFirst().text(View.YAML)).contains("kind: Secret");
        assertThat(Diff.of(rotated.getFirst(), rotated.getLast(), View.YAML).hunks())
                .isEmpty();
    }
}
