package io.binnacle.archive.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.KubernetesPrefixes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WriteOrderTest {
    private final WriteOrder order;

    WriteOrderTest(@TempDir Path temp) throws IOException {
        order = new WriteOrder(KubernetesPrefixes.USUAL, temp);
    }

    private void add(String kind, String name, @Nullable String value) throws IOException {
        order.add(
                Bytes.utf8("/registry/" + kind + "/shop/" + name),
                value == null ? null : Bytes.utf8(value),
                name.getBytes(StandardCharsets.UTF_8));
    }

    private void owned(String kind, String name, String... owners) throws IOException {
        String references =
                Stream.of(owners).map(owner -> "{\"uid\":\"" + owner + "\"}").collect(Collectors.joining(","));
        add(kind, name, "{\"metadata\":{\"uid\":\"" + name + "\",\"ownerReferences\":[" + references + "]}}");
    }

    private List<String> sorted() throws IOException {
        List<String> names = new ArrayList<>();
        try (order) {
            order.forEach(write -> names.add(new String(write, StandardCharsets.UTF_8)));
        }
        return names;
    }

    @Test
    void ownersComeFirstWhateverTheirKindsAndDeletesLast() throws IOException {
        add("configmaps", "newer", null);
        owned("configmaps", "lock", "runner", "app");
        owned("deployments", "web", "app");
        owned("example.com/apps", "app", "runner");
        owned("pods", "runner");
        owned("secrets", "plain");
        assertThat(sorted()).containsExactly("plain", "runner", "app", "lock", "web", "newer");
    }

    @Test
    void encryptedValuesGoByKind() throws IOException {
        for (String kind : List.of("events", "pods", "secrets", "replicasets", "deployments", "a.io/b", "namespaces")) {
            add(kind, kind, "k8s:enc:aescbc:v1:key1:cipher");
        }
        owned("configmaps", "of a hidden owner", "unseen");
        assertThat(sorted())
                .containsExactly(
                        "namespaces",
                        "a.io/b",
                        "deployments",
                        "replicasets",
                        "secrets",
                        "of a hidden owner",
                        "pods",
                        "events");
    }

    @Test
    void cyclesLongChainsAndBrokenValuesLoseNoWrite() throws IOException {
        owned("configmaps", "a", "b");
        owned("configmaps", "b", "a", "b");
        owned("secrets", "a", "a");
        add("pods", "json", "{\"metadata\":");
        add("pods", "protobuf", "k8s\0\022\177");
        for (int link = 0; link < 10_000; link++) owned("jobs", "j" + link, "j" + (link + 1));
        assertThat(sorted()).hasSize(10_005);
    }
}
