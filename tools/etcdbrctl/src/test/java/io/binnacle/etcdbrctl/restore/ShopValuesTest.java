package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.format.Change;
import io.binnacle.etcdbrctl.fixture.ShopCluster;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesPrefixes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
}
