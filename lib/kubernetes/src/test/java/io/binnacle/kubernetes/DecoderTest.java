package io.binnacle.kubernetes;

import static io.binnacle.kubernetes.Values.POD;
import static io.binnacle.kubernetes.Values.decode;
import static io.binnacle.kubernetes.Values.envelope;
import static io.binnacle.kubernetes.Values.hex;
import static io.binnacle.kubernetes.Values.json;
import static io.binnacle.kubernetes.Values.message;
import static io.binnacle.kubernetes.Values.protobuf;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.SharedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DecoderTest {
    @Test
    void aPodLooksAsKubectlPrintsIt() {
        Decoded pod = decode(protobuf(POD));
        assertThat(pod.format()).isEqualTo(ValueFormat.PROTOBUF);
        assertThat(pod.text(View.YAML)).isEqualTo("""
            apiVersion: v1
            kind: Pod
            metadata:
              creationTimestamp: "2026-05-04T03:00:00Z"
              deletionGracePeriodSeconds: 30
              deletionTimestamp: "2026-05-04T04:00:30Z"
              labels:
                a2: ""
                a10: "yes"
              name: web
              namespace: shop
              ownerReferences:
              - apiVersion: apps/v1
                controller: true
                kind: ReplicaSet
                name: web-1
                uid: u0
              resourceVersion: "7"
              uid: u1
            spec:
              containers:
              - image: web:1
                livenessProbe:
                  httpGet:
                    port: http
                name: web
                readinessProbe:
                  tcpSocket:
                    port: 80
                resources:
                  limits:
                    memory: 1Gi
                securityContext:
                  runAsUser: 0
            status: {}
            """);
        assertThat(pod.text(new View(View.Syntax.JSON, true))).contains("\n                    \"f:status\": {}\n");
        assertThat(pod.searchText()).contains("image: web:1\n").doesNotContain("kubelet");
    }

    @Test
    void metadataHasTheOwnersAndWhenTheDeletionWasAskedFor() {
        assertThat(decode(protobuf(POD)).metadata())
                .isEqualTo(new Metadata(
                        "v1",
                        "Pod",
                        "shop",
                        "web",
                        "u1",
                        Instant.parse("2026-05-04T03:00:00Z"),
                        Instant.parse("2026-05-04T04:00:00Z"),
                        List.of(new Metadata.Owner("apps/v1", "ReplicaSet", "web-1", "u0", true))));
    }

    @Test
    void unknownKindsAndFieldsAppearByNumber() {
        Bytes object = message(out -> {
            out.bytesField(1, message(metadata -> metadata.unlessEmpty(1, "n1")));
            out.varintField(4, 1);
            out.varintField(90, -2);
            out.bytesField(91, message(inner -> inner.unlessEmpty(1, "deep")));
            out.unlessEmpty(92, "one");
            out.bytesField(92, hex("ff00"));
        });
        String rest = """
            field_90: -2
            field_91:
              field_1: deep
            field_92:
            - one
            - /wA=
            """;
        assertThat(decode(envelope("v1", "ConfigMap", object)).text(View.YAML))
                .contains(rest, "immutable: true", "name: n1");
        assertThat(decode(envelope("new.k8s.io/v9", "Novelty", object)).text(View.YAML))
                .contains("field_4: 1\n" + rest, "kind: Novelty", "name: n1");
        assertThat(decode(envelope("v1", "ConfigMap", hex("2001 2000 1005"))).text(View.YAML))
                .as("a repeated field, and one of another wire type")
                .contains("field_2: 5\nfield_4:\n- 1\n- 0\n");
    }

    @Test
    void cborHasByteStringsAndShortFloats() {
        Decoded decoded = decode(hex("d9d9f7 a4 4161 f93e00 4162 82 3863 f6 4163 1b0020000000000001 4164 d6 42ff00"));
        assertThat(decoded.format()).isEqualTo(ValueFormat.CBOR);
        assertThat(JsonPrinter.compact(decoded.tree()))
                .isEqualTo("{\"a\":1.5,\"b\":[-100,null],\"c\":9007199254740993,\"d\":\"/wA=\"}");
    }

    @Test
    void cborOfOtherProgramsIsNotShownAsAnotherValue() {
        assertThat(JsonPrinter.compact(decode(hex("d9d9f7 81 c3 4101")).tree())).isEqualTo("[-2]");
        assertThat(decode(hex("d9d9f7 82 4161 f0")).note()).as("a simple value").contains("not the CBOR");
        assertThat(decode(hex("d9d9f7 82 4161 f7")).note()).as("undefined").contains("not the CBOR");
    }

    @Test
    void otherValuesAreJsonTextOrHex() {
        assertThat(json("{\"z\":1.0,\"a\":[\"<\"]}").text(View.YAML))
                .isEqualTo("{\n  \"z\": 1.0,\n  \"a\": [\n    \"<\"\n  ]\n}\n");
        assertThat(json("{\"a\":1,\"a\":2}").text(View.YAML)).isEqualTo("{\"a\":1,\"a\":2}");
        assertThat(json("{} {}").note()).contains("not well-formed JSON");
        assertThat(json("grüß\n").language(View.YAML)).isEqualTo("text");
        assertThat(json("a\033[2J").text(View.YAML)).isEqualTo("00000000  61 1b 5b 32 4a" + " ".repeat(35) + "a.[2J\n");
        assertThat(json("k8s\0\n").format()).isEqualTo(ValueFormat.BINARY);
        assertThat(json("").text(View.JSON)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/registry/pods/shop/web, '', pods, shop, web",
        "/registry/minions/node-1, '', nodes, '', node-1",
        "/registry/services/specs/shop/web, '', services, shop, web",
        "/registry/namespaces/shop, '', namespaces, shop, shop",
        "/registry/example.com/widgets/shop/bolt, example.com, widgets, shop, bolt",
        "/registry/example.com/widgets/bolt, example.com, widgets, '', bolt"
    })
    void aKeyHasItsParts(String key, String group, String resource, String namespace, String name) {
        KubernetesKey parts = Check.present(Values.DECODER.key(Bytes.utf8(key)));
        assertThat(List.of(parts.group(), parts.resource(), parts.namespace(), parts.name()))
                .containsExactly(group, resource, namespace, name);
        assertThat(parts.bytes()).isEqualTo(Bytes.utf8(key));
    }

    @ParameterizedTest
    @CsvSource({
        "apps/v1, ReplicaSet, replicasets, shop",
        "v1, Node, minions, ''",
        "example.com/v1, Proxy, example.com/proxies, shop",
        "example.com/v1, Gateway, example.com/gateways, ''",
        "storage.k8s.io/v1, StorageClass, storageclasses, ''"
    })
    void anOwnersKeyIsAmongTheGuesses(String apiVersion, String kind, String stored, String namespace) {
        assertThat(KubernetesKey.guesses(
                        new Metadata.Owner(apiVersion, kind, "a", "u", true), "shop", KubernetesPrefixes.USUAL))
                .contains(new KubernetesKey("/registry/", stored, namespace, "a"));
    }

    @Test
    void theSchemaIsOfThePinnedKubernetes() throws IOException {
        Matcher pinned = Pattern.compile("k8s.io/api => k8s.io/api (\\S+)")
                .matcher(Files.readString(SharedFolder.repository().resolve("proof/interop/kubernetes/go.mod")));
        assertThat(pinned.find()).isTrue();
        String schema = "lib/kubernetes/src/main/resources/io/binnacle/kubernetes/schema.txt";
        assertThat(Files.readAllLines(SharedFolder.repository().resolve(schema)).getFirst())
                .as("run \"go run ./schema\" in proof/interop/kubernetes")
                .endsWith(" " + pinned.group(1));
    }
}
