package io.binnacle.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.binnacle.base.Bytes;
import io.binnacle.base.SharedFolder;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.swift.SwiftBucket;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@StoresTest
class SwiftServerTest extends ServerContract {
    private String token = "";

    SwiftServerTest() {
        super(Provider.SWIFT, "/v1/AUTH_test");
    }

    String logIn() throws IOException {
        return "unchecked";
    }

    /** How many segments an object is tried with. Swift reads nested manifests. */
    int segmentsMax() {
        return 1005;
    }

    @Override
    StoreServer start(Path folder) throws Exception {
        Path script = SharedFolder.repository().resolve("proof/interop/swift/serve.py");
        return new StoreServer(folder, "swift/bin/python", script.toString(), folder.toString(), "PORT");
    }

    @Override
    void prepare() throws IOException {
        token = logIn();
        setup.keystone(server.url() + path, () -> token);
        send("PUT", "", Map.of(), "");
    }

    @Override
    void plant(List<String> keys) throws IOException {
        String python = StoreServer.installed("swift/bin/python");
        Path script = SharedFolder.repository().resolve("proof/interop/swift/plant.py");
        Process process = new ProcessBuilder(python, script.toString(), server.folder.toString(), setup.container)
                .redirectInput(setup.write("keys", String.join("\n", keys)).toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
    }

    String send(String method, String key, Map<String, String> headers, String body) throws IOException {
        String url = server.url() + path + "/" + setup.container + key;
        Map<String, String> signed = new HashMap<>(headers);
        signed.put("X-Auth-Token", token);
        return direct.send(method, url, signed, Body.of(Bytes.utf8(body)))
                .accepted()
                .document()
                .toUtf8();
    }

    private List<String> allKeys() throws IOException {
        return send("GET", "", Map.of(), "").lines().toList();
    }

    private Bucket bucket() throws Exception {
        return new SwiftBucket(setup.access(Provider.SWIFT, server.url() + path));
    }

    @Test
    void eachRaceHasOneWinner() throws Exception {
        assertEachRaceHasOneWinner(List.of(open("p"), open("p"), open("p")));
    }

    @Test
    void manySegmentsAreReadAndDeletedAsOneObject() throws Exception {
        int count = segmentsMax();
        byte[] bytes = noise(count);
        Bucket.Upload upload = bucket().begin("p/a");
        for (int i = 0; i < count - 1; i++) upload.add(Bytes.of(bytes, i, 1));
        assertThat(upload.complete(Bytes.of(bytes, count - 1, 1))).isTrue();
        assertThat(bytes(open("p"), "a", 50)).isEqualTo(Arrays.copyOfRange(bytes, 50, count));
        open("p").delete("a");
        assertThat(allKeys()).isEmpty();
    }

    @Test
    void aDynamicManifestAndItsSegmentsAreOneObject() throws IOException {
        send("PUT", "/p/v2/Full/0000000001", Map.of(), "abc");
        send("PUT", "/p/v2/Full/0000000002", Map.of(), "de");
        send("PUT", "/p/v2/Full", Map.of("X-Object-Manifest", setup.container + "/p/v2/Full"), "");
        ObjectStore store = open("p");
        assertThat(store.list("", ""))
                .extracting(StoredObject::name, StoredObject::bytes)
                .containsExactly(tuple("v2/Full", 5L));
        assertThat(text(store, "v2/Full")).isEqualTo("abcde");
        store.delete("v2/Full");
        assertThat(allKeys()).isEmpty();
    }

    @Test
    void onlyTheSegmentsOfAKilledWriterAreRemovedAfterAWeek() throws Exception {
        bucket().begin("p/killed").add(Bytes.utf8("half"));
        bucket().begin("p/a").complete(Bytes.utf8("whole"));
        assertThat(allKeys()).hasSize(3);
        setup.now.set(Instant.now().plus(Duration.ofDays(8)));
        bucket().begin("p/b").abort();
        assertThat(allKeys()).hasSize(2);
        assertThat(text(open("p"), "a")).isEqualTo("whole");
    }
}
