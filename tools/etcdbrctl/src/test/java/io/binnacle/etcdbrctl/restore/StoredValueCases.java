package io.binnacle.etcdbrctl.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.kubernetes.Author;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.Diff;
import io.binnacle.kubernetes.Encoder;
import io.binnacle.kubernetes.Node;
import io.binnacle.kubernetes.Synopsis;
import io.binnacle.kubernetes.ValueFormat;
import io.binnacle.kubernetes.View;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What the decoder promises for every value of a cluster, whether that is invented or recorded. */
abstract class StoredValueCases {
    private static final View WHOLE_JSON = new View(View.Syntax.JSON, true);
    private static final View WHOLE_YAML = new View(View.Syntax.YAML, true);

    /** Every value that was ever put. */
    abstract List<KeyValue> values();

    /** Has the cluster's encryption keys. */
    abstract Decoder decoder();

    @Test
    void noSecretShowsUntilItIsRevealedAndNothingElseIsMasked() {
        int secrets = 0;
        for (KeyValue pair : values()) {
            Decoded decoded = decoder().decode(pair);
            boolean secret = pair.key().toUtf8().startsWith("/registry/secrets/");
            assertThat(decoded.isMasked())
                    .as(pair.key().toUtf8())
                    .isEqualTo(secret && decoded.format() != ValueFormat.ENCRYPTED);
            if (!decoded.isMasked()) continue;
            String shown = decoded.text(WHOLE_JSON)
                    + decoded.text(WHOLE_YAML)
                    + decoded.searchText()
                    + Diff.of(null, decoded, WHOLE_YAML).unified();
            for (Node value : decoded.revealed().tree().get("data").fields().values()) {
                assertThat(shown)
                        .doesNotContain(
                                value.text(), new String(Base64.getDecoder().decode(value.text()), UTF_8));
                secrets++;
            }
        }
        assertThat(secrets).isGreaterThan(8);
    }

    @Test
    void aSecretThatWasOnlyEncryptedAnewHasNoDiff() {
        List<Decoded> rotated = values().stream()
                .filter(pair -> pair.key().toUtf8().equals("/registry/secrets/shop/rotated"))
                .map(decoder()::decode)
                .toList();
        assertThat(rotated)
                .map(Decoded::encryption)
                .containsExactly("k8s:enc:secretbox:v1:secretbox-1", "k8s:enc:aescbc:v1:aescbc-1");
        assertThat(rotated.getFirst().text(View.YAML)).contains("kind: Secret");
        for (View view : List.of(View.YAML, WHOLE_YAML)) {
            assertThat(Diff.of(rotated.getFirst(), rotated.getLast(), view).hunks())
                    .isEmpty();
        }
    }

    @Test
    void everyObjectSurvivesTheEncoder() {
        for (KeyValue pair : values()) {
            Decoded decoded = decoder().decode(pair).revealed();
            if (!(decoded.tree() instanceof Node.Mapping object)) continue;
            assertThat(decoder()
                            .decode(pair.key(), Encoder.encode(object), 1)
                            .revealed()
                            .tree())
                    .isEqualTo(object);
        }
    }

    @Test
    void aDamagedValueIsShownSomehowAndASecretStaysMasked() {
        Random random = Seed.random();
        List<KeyValue> pairs = values().stream()
                .filter(pair -> pair.value().length() > 0 && pair.value().length() < 10_000)
                .toList();
        for (int left = Seed.count(2000, 10_000); left > 0; left--) {
            KeyValue pair = pairs.get(random.nextInt(pairs.size()));
            byte[] bytes = pair.value().toByteArray();
            for (int i = random.nextInt(3); i >= 0; i--) bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            Decoded whole = decoder().decode(pair);
            Decoded damaged = decoder().decode(pair.key(), Bytes.of(bytes), 1);
            Author.of(whole, damaged);
            String shown = damaged.text(WHOLE_YAML) + damaged.searchText() + Synopsis.of(whole, damaged);
            assertThat(shown).isNotEmpty();
            if (whole.isMasked() && damaged.format() != ValueFormat.ENCRYPTED) {
                assertThat(damaged.isMasked()).isTrue();
            }
        }
    }
}
