package io.binnacle.etcdbrctl.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Check;
import io.binnacle.base.SharedFolder;
import io.binnacle.kubernetes.Author;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.kubernetes.Synopsis;
import io.binnacle.kubernetes.ValueFormat;
import io.binnacle.kubernetes.View;
import io.binnacle.restore.Database;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decoder beside a real API server. The test is here because {@code lib} cannot read a snapshot. */
@Tag("slow")
final class RecordedObjectsTest extends StoredValueCases {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final View WHOLE_JSON = new View(View.Syntax.JSON, true);
    private static final View WHOLE_YAML = new View(View.Syntax.YAML, true);

    private static final String WEB = "/registry/deployments/shop/web";
    private static final String POD = "/registry/pods/shop/web-";

    /** The API server does not serve these keys, or not in the version that it stores. */
    private static final String UNSERVED =
            "/app/.*|/registry/(ranges|masterleases|peerserverleases|apiextensions.k8s.io)/.*";

    /** Every value, by revision. */
    private final Map<Long, KeyValue> stored = new TreeMap<>();

    private final Decoder decoder;

    RecordedObjectsTest(@TempDir Path temp) throws IOException {
        Path file = temp.resolve("snapshot.db");
        try (InputStream in = unzip("snapshot.db.gz")) {
            Files.copy(in, file);
        }
        try (Database database = Database.open(file)) {
            database.changes(1, database.facts().revision(), (delete, pair) -> {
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
        Map<Long, KeyValue> uncompared = new TreeMap<>(stored);
        int printed = 0;
        for (JsonNode row : rows("objects.jsonl.gz", "history.jsonl.gz")) {
            if (!row.path("object").isObject() || row.has("storedAs")) continue;
            String key = row.get("key").asText();
            uncompared.remove(row.get("modRevision").asLong());
            Decoded decoded = decode(row.get("modRevision").asLong()).revealed();
            if (decoded.format() == ValueFormat.ENCRYPTED) {
                unopened.add(key + ": " + decoded.note());
                continue;
            }
            JsonNode ours = JSON.readTree(decoded.text(WHOLE_JSON));
            assertThat(ours).as("%s at %s", key, row.get("modRevision")).isEqualTo(withoutDefaults(row, ours));
            if (!row.has("yaml") || key.endsWith("/statefulsets/shop/ledger")) continue;
            assertThat(decoded.text(WHOLE_YAML)).isEqualTo(row.get("yaml").asText());
            printed++;
        }
        assertThat(unopened)
                .containsExactly("/registry/secrets/shop/under-kms: Only the KMS plugin can open this value.");
        assertThat(uncompared.values()).extracting(pair -> pair.key().toUtf8()).allMatch(key -> key.matches(UNSERVED));
        long served = rows("objects.jsonl.gz").stream()
                .filter(row -> row.path("object").isObject() && !row.has("storedAs"))
                .count();
        assertThat(printed + 2L)
                .as("with the sealed Secret and the StatefulSet")
                .isEqualTo(served);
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
    void aChangeNamesItsProgramAndItsChiefField() throws IOException {
        assertThat(change(first(WEB, "web:1.1"))).startsWith("kubectl-set: spec.template.spec.containers[0].image: ");
        assertThat(change(first(WEB, "\"spec\":{\"replicas\":3"))).isEqualTo("kubectl: spec.replicas: 2 → 3");
        assertThat(change(first(POD, "\"nodeName\":\"node-1"))).startsWith("nobody: spec.nodeName: node-1");
        assertThat(change(first(POD, "\"deletionTimestamp"))).startsWith("nobody: metadata.deletionTimestamp: ");
        assertThat(stored.values().stream()
                        .filter(pair -> pair.key().toUtf8().endsWith("/shop/heartbeat") && pair.version() > 1)
                        .map(pair -> change(pair.modRevision())))
                .hasSize(120)
                .allMatch(change -> change.startsWith("noisy-operator: data."));
    }

    /** The first revision at which the API server shows this text in an object under the prefix. */
    private static long first(String prefix, String text) throws IOException {
        return rows("objects.jsonl.gz", "history.jsonl.gz").stream()
                .filter(row -> row.path("key").asText().startsWith(prefix)
                        && row.path("object").toString().contains(text))
                .mapToLong(row -> row.get("modRevision").asLong())
                .min()
                .orElseThrow();
    }

    private List<Long> revisions(String key) {
        return stored.values().stream()
                .filter(pair -> pair.key().toUtf8().equals(key))
                .map(KeyValue::modRevision)
                .toList();
    }

    private String change(long revision) {
        List<Long> all = revisions(Check.present(stored.get(revision)).key().toUtf8());
        Decoded before = decode(all.get(all.indexOf(revision) - 1));
        Author author = Author.of(before, decode(revision));
        return (author == null ? "nobody" : author.manager()) + ": " + Synopsis.of(before, decode(revision));
    }

    @Override
    List<KeyValue> values() {
        return List.copyOf(stored.values());
    }

    @Override
    Decoder decoder() {
        return decoder;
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
