package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.SharedFolder;
import io.binnacle.base.json.Json;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoreContract;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the settings with which etcd-backup-restore reached a store, or failed to. */
@StoresTest
final class RecordedSettingsTest {
    private static final Set<String> FAILING_ONLY_THERE = Set.of(
            "files end in a newline",
            "only the region ends in a newline",
            "AWS_CA_BUNDLE is set",
            "flag instead of the endpoint file",
            "another store whose prefix begins alike",
            "environment, a flag besides");
    private static final Map<String, String> ERRORS = Map.of(
            "s3ForcePathStyle is not a boolean", "s3ForcePathStyle must be true or false",
            "no region", "region is missing",
            "no secret", "either set secretAccessKey and accessKeyID or roleARN and token",
            "wrong secret", "SignatureDoesNotMatch",
            "directory missing", "no such file or directory",
            "bucket missing", "NoSuchBucket",
            "nobody listens", "connection refused",
            "environment", "AuthorizationHeaderMalformed");

    @Test
    void whatWorkedWorksAndWhatFailsSaysWhy(@TempDir Path folder) throws Exception {
        List<JsonNode> cases = SharedFolder.jsonLines("golden/backup/stores/settings.jsonl");
        assertThat(cases).map(recorded -> recorded.get("case").asText()).containsAll(ERRORS.keySet());
        try (StoreServer usual = filled(folder, "eu-test-1");
                StoreServer dell = filled(folder, "US-Standard");
                var notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            for (JsonNode recorded : cases) {
                String name = recorded.get("case").asText();
                if (name.startsWith("versioned bucket")) continue; // these differ in the bucket; see S3ServerTest
                int port = name.startsWith("environment,") ? dell.port : usual.port;
                Json moved = Json.parse(Bytes.utf8(recorded.toString()
                        .replace(":45998", ":DEAD")
                        .replace(":45501", ":" + port)
                        .replace(":DEAD", ":" + notListening.getLocalPort())));
                try (var setup = new StoreSetup(Files.createTempDirectory(folder, "case"))) {
                    if (name.equals("bucket missing")) setup.container = "missing";
                    if (recorded.get("exit").asInt() == 0 || FAILING_ONLY_THERE.contains(name)) {
                        assertThat(contents(setup, moved)).as(name).containsExactly("etcd-main");
                    } else {
                        assertThatThrownBy(() -> contents(setup, moved))
                                .as(name)
                                .isInstanceOf(IOException.class)
                                .hasMessageContaining(Check.present(ERRORS.get(name)))
                                .hasMessageNotContaining("s3secret");
                    }
                }
            }
        }
    }

    private static StoreServer filled(Path folder, String region) throws IOException, InterruptedException {
        for (String prefix : List.of("etcd-main", "etcd-main2")) {
            Files.writeString(
                    Files.createDirectories(folder.resolve(Path.of(region, "buckets/bucket", prefix, "v2")))
                            .resolve("Full"),
                    prefix);
        }
        return StoreServer.versity(folder.resolve(region), region);
    }

    private static List<String> contents(StoreSetup setup, Json recorded) throws IOException {
        for (var variable : recorded.get("env").fields().entrySet()) {
            String value = variable.getValue().text();
            setup.variables.put(variable.getKey(), value);
            if (!value.startsWith("DIR/")) continue;
            for (var file : recorded.get("files").fields().entrySet()) {
                setup.write(
                        value.endsWith(".json") ? value : value + "/" + file.getKey(),
                        file.getValue().text());
            }
        }
        List<String> flags = recorded.get("flags").texts();
        ObjectStore store = setup.open(
                Provider.named(recorded.get("provider").text()).orElseThrow(),
                flags.isEmpty() ? "" : flags.getLast(),
                "etcd-main");
        List<String> contents = new ArrayList<>();
        for (StoredObject object : store.list("", "")) contents.add(StoreContract.text(store, object.name()));
        return contents;
    }
}
