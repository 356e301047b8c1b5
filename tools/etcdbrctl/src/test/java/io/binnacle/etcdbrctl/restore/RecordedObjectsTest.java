package io.binnacle.etcdbrctl.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.base.SharedFolder;
import io.binnacle.kubernetes.Author;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.Diff;
import io.binnacle.kubernetes.Encoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.kubernetes.Node;
import io.binnacle.kubernetes.Synopsis;
import io.binnacle.kubernetes.ValueFormat;
import io.binnacle.kubernetes.View;
import io.binnacle.restore.Database;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decoder beside a real API server. The test is here because {@code lib} cannot read a snapshot. */
final class RecordedObjectsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final View WHOLE_JSON = new View(View.Syntax.JSON, true);
    private static final View WHOLE_YAML = new View(View.Syntax.YAML, true);

    /** Every value, by revision. */
    private final Map<Long, KeyValue> stored = new TreeMap<>();

    private final Decoder decoder;

    RecordedObjectsTest(@TempDir Path temp) throws IOException {
        Path file = temp.resolve("snapshot.db");
        try (InputStream in = unzip("snapshot.db.gz")) {
            Files.copy(in, file);
        }
        try (Database database = Database.open(file)) {
            database.changes(1, 1056, (delete, pair) -> {
                if (!delete) assertThat(stored.put(pair.modRevision(), pair)).isNull();
            });
        }
        decoder = new Decoder(
                KubernetesPrefixes.USUAL,
                EncryptionConfig.read(SharedFolder.file("golden/kubernetes/encryption.yaml")));
    }

    @Test
    void everyValueEqualsTheApiServersJsonAndKubectlsYaml() throws IOException {
        List<String> unopened = new ArrayList<>();
        int objects = 0;
        int printed = 0;
        for (JsonNode row : rows("objects.jsonl.gz", "history.jsonl.gz")) {
            if (!row.path("object").isObject() || row.has("storedAs")) continue;
            String key = row.get("key").asText();
            Decoded decoded = decode(row.get("modRevision").asLong()).revealed();
            if (decoded.format() == ValueFormat.ENCRYPTED) {
                unopened.add(key + ": " + decoded.note());
                continue;
            }
            JsonNode ours = JSON.readTree(decoded.text(WHOLE_JSON));
            assertThat(ours).as("%s at %s", key, row.get("modRevision")).isEqualTo(withoutDefaults(row, ours));
            objects++;
            if (!row.has("yaml") || key.endsWith("/statefulsets/shop/ledger")) continue;
            assertThat(decoded.text(WHOLE_YAML)).isEqualTo(row.get("yaml").asText());
            printed++;
        }
        assertThat(unopened)
                .containsExactly("/registry/secrets/shop/under-kms: Only the KMS plugin can open this value.");
        assertThat(List.of(objects, printed)).containsExactly(982, 323);
    }

    /** Takes out what the API server fills in as it reads. */
    private static JsonNode withoutDefaults(JsonNode row, JsonNode ours) {
        JsonNode object = row.get("object");
        switch (row.get("key").asText()) {
            case "/registry/statefulsets/shop/ledger" ->
                ((ObjectNode) object.at("/spec/volumeClaimTemplates/0")).remove(List.of("apiVersion", "kind"));
            case "/registry/jobs/shop/migrate" -> {
                if (!ours.get("metadata").has("labels")) ((ObjectNode) object.get("metadata")).remove("labels");
            }
            case "/registry/persistentvolumeclaims/shop/data-ledger-0" -> {
                if (!ours.get("status").has("phase")) ((ObjectNode) object.get("status")).remove("phase");
            }
            default -> {}
        }
        return object;
    }

    @Test
    void noSecretShowsUntilItIsRevealedAndNothingElseIsMasked() throws IOException {
        int secrets = 0;
        for (KeyValue pair : stored.values()) {
            Decoded decoded = decode(pair.modRevision());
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
    void aValueThatWasOnlyEncryptedAnewHasNoDiff() {
        assertThat(decode(1032).encryption()).isEqualTo("k8s:enc:secretbox:v1:secretbox-1");
        assertThat(Diff.of(decode(1032), decode(1051), WHOLE_YAML).hunks()).isEmpty();
    }

    @Test
    void aChangeNamesItsProgramAndItsChiefField() {
        assertThat(change(453)).startsWith("kubectl-set: spec.template.spec.containers[0].image: ");
        assertThat(change(680)).isEqualTo("kubectl: spec.replicas: 2 → 3");
        assertThat(change(403)).startsWith("nobody: spec.nodeName: node-1");
        assertThat(change(485)).startsWith("nobody: metadata.deletionTimestamp: ");
        assertThat(stored.values().stream()
                        .filter(pair -> pair.key().toUtf8().endsWith("/shop/heartbeat") && pair.version() > 1)
                        .map(pair -> change(pair.modRevision())))
                .hasSize(120)
                .allMatch(change -> change.startsWith("noisy-operator: data."));
    }

    private String change(long revision) {
        Bytes key = Check.present(stored.get(revision)).key();
        Decoded before = decode(stored.values().stream()
                .filter(pair -> pair.key().equals(key) && pair.modRevision() < revision)
                .toList()
                .getLast()
                .modRevision());
        Author author = Author.of(before, decode(revision));
        return (author == null ? "nobody" : author.manager()) + ": " + Synopsis.of(before, decode(revision));
    }

    @Test
    void everyObjectSurvivesTheEncoder() {
        for (KeyValue pair : stored.values()) {
            Decoded decoded = decode(pair.modRevision()).revealed();
            if (!(decoded.tree() instanceof Node.Mapping object)) continue;
            assertThat(decoder.decode(pair.key(), Encoder.encode(object), 1)
                            .revealed()
                            .tree())
                    .isEqualTo(object);
        }
    }

    @Test
    void aDamagedValueIsShownSomehowAndASecretStaysMasked() {
        Random random = Seed.random();
        List<KeyValue> pairs = stored.values().stream()
                .filter(pair -> pair.value().length() > 0 && pair.value().length() < 10_000)
                .toList();
        for (int left = Seed.count(2000, 10_000); left > 0; left--) {
            KeyValue pair = pairs.get(random.nextInt(pairs.size()));
            byte[] bytes = pair.value().toByteArray();
            for (int i = random.nextInt(3); i >= 0; i--) bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            Decoded whole = decode(pair.modRevision());
            Decoded damaged = decoder.decode(pair.key(), Bytes.of(bytes), 1);
            Author.of(whole, damaged);
            String shown = damaged.text(WHOLE_YAML) + damaged.searchText() + Synopsis.of(whole, damaged);
            assertThat(shown).isNotEmpty();
            if (whole.isMasked() && damaged.format() != ValueFormat.ENCRYPTED) {
                assertThat(damaged.isMasked()).isTrue();
            }
        }
    }

    private Decoded decode(long revision) {
        return decoder.decode(Check.present(stored.get(revision)));
    }

    private static List<JsonNode> rows(String... files) throws IOException {
        List<JsonNode> rows = new ArrayList<>();
        for (String file : files) {
            try (InputStream in = unzip(file)) {
                rows.addAll(
                        JSON.readerFor(JsonNode.class).<JsonNode>readValues(in).readAll());
            }
        }
        return rows;
    }

    private static InputStream unzip(String name) throws IOException {
        return new GZIPInputStream(Files.newInputStream(SharedFolder.file("golden/kubernetes/" + name)));
    }
}
