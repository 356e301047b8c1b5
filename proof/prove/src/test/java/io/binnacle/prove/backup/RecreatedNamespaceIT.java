package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ProcessTool;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A namespace is deleted and applied again, as Argo CD would. No recovery of the old one may harm the new one. */
@KubernetesTest
final class RecreatedNamespaceIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PLAIN_SECRET = "/registry/secrets/default/plain";
    private static final String LIVING =
            "get pvc/data secret/password deployment/web -n shop -o jsonpath={..metadata.uid}{..volumeName}{..data.v}";
    private static final String ENCRYPTION = """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers: [{aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]
        """;

    private final BackupFolder folder;
    private final Node member;
    private final KubeApiServer api;
    private final String endpoints;
    private final String snapshot;
    private final Path encryption;
    private final long beforeEncryption;

    RecreatedNamespaceIT(@TempDir Path temp) throws Exception {
        Path programs = Needs.kubernetes();
        folder = new BackupFolder(temp);
        snapshot = temp.resolve("night.db").toString();
        member = Node.serving(Needs.ourServer(), temp.resolve("member"), "--unsafe-no-fsync");
        endpoints = "--endpoints=" + member.address();
        String secret = "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"plain\"}}";
        beforeEncryption = member.client().write(Kv.put(PLAIN_SECRET, secret));
        member.client().write(Kv.delete(PLAIN_SECRET));
        encryption = Files.writeString(temp.resolve("encryption.yaml"), ENCRYPTION);
        api = new KubeApiServer(
                programs,
                temp,
                member.address(),
                "--encryption-provider-config=" + encryption,
                "--etcd-compaction-interval=0");
    }

    @AfterEach
    void stop() {
        api.close();
        member.close();
    }

    @Test
    void noUndoPutBackOrExportReleasesTheNewVolumeOrBreaksAList() throws Exception {
        api.await("/readyz", "ok"::equals);
        api.startControllers(/* elected= */ false);
        deploy("old");
        api.run("create configmap by-hand -n shop");
        ToolRun.of(Repository.launcher("etcdctl"), endpoints, "snapshot", "save", snapshot)
                .output();
        api.run("delete namespace shop --wait=false");
        api.await("/api/v1/namespaces", list -> !list.contains("shop"));
        deploy("new");
        folder.require("snapshot", endpoints, "--once");
        String living = api.run(LIVING);

        undoInTheConsole();
        assertUnharmed("undo", living);

        assertThat(binnacle("put-back", endpoints, "--etcd-key=" + PLAIN_SECRET, "--at=" + beforeEncryption, "-y")
                        .stderr())
                .contains("no live value is unencrypted");
        assertThat(fromSnapshot("put-back", endpoints, "--overwrite", "-y").stderr())
                .contains("that you named");
        assertUnharmed("snapshot", living);

        // The last step has deleted a ConfigMap, so two deletions may be meant.
        String doubt = fromBackups("--before-deletion").stderr();
        Matcher offer = Pattern.compile("--deletion ([0-9]+-[0-9]+) for .* 1 key deleted after")
                .matcher(doubt);
        assertThat(offer.find()).as(doubt).isTrue();
        assertThat(fromBackups("--deletion=" + offer.group(1)).stderr()).contains("that you named");
        assertUnharmed("backups", living);

        String export = fromSnapshot("export", "--show-secrets", "--encryption-config=" + encryption)
                .output();
        assertThat(api.kubectl("create -f -", export).stderr()).contains("\"data\" already exists");
        assertUnharmed("export", living);

        // The control: the harm is real, and this test would see it.
        fromSnapshot("put-back", endpoints, "--replace-recreated", "--force", "-y")
                .output();
        api.await("/api/v1/persistentvolumes/new", volume -> volume.contains("\"Released\""));
    }

    private void deploy(String age) {
        api.run("create namespace shop");
        api.run("create secret generic password -n shop --from-literal=v=" + age);
        api.run("create deployment web -n shop --image=web:" + age);
        api.await("/api/v1/namespaces/shop/pods", list -> list.contains("web:" + age));
        bind(age, "shop", "data");
    }

    private void bind(String volume, String namespace, String claim) {
        String manifests = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %1$s}
            spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: example.com, volumeHandle: %1$s}}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {namespace: %2$s, name: %3$s}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: %1$s}
            """.formatted(volume, namespace, claim);
        api.kubectl("create -f -", manifests).output();
        api.await(
                "/api/v1/namespaces/" + namespace + "/persistentvolumeclaims/" + claim,
                body -> body.contains("\"Bound\""));
    }

    private void assertUnharmed(String step, String living) {
        api.run("delete configmap by-hand -n shop"); // it is back, and the next step must bring it again
        bind(step, "default", step); // so the volume controller has seen all earlier writes
        assertThat(api.run(LIVING)).as(step).isEqualTo(living);
        assertThat(api.run("get pv new -o jsonpath={.status.phase}")).as(step).isEqualTo("Bound");
        assertThat(api.run("get pods -n shop -o json")).as(step).doesNotContain("web:old");
        // A list of componentstatuses would probe the usual ports of this host.
        String kinds = api.run("api-resources --verbs=list -o name")
                .lines()
                .filter(kind -> !kind.equals("componentstatuses"))
                .collect(Collectors.joining(","));
        api.run("get -A -o name " + kinds);
    }

    private static ToolRun binnacle(String... arguments) {
        return ToolRun.of(List.of(Repository.launcher("binnacle")), arguments);
    }

    private ToolRun fromSnapshot(String command, String... flags) {
        var line = List.of(Repository.launcher("binnacle"), command, "--snapshot", snapshot, "--namespace=shop");
        return ToolRun.of(line, flags);
    }

    private ToolRun fromBackups(String deletion) {
        return folder.run("put-back", folder.flags(endpoints, "--namespace=shop", deletion, "-y"));
    }

    private void undoInTheConsole() throws Exception {
        List<String> line = List.of(
                "console",
                endpoints,
                "--allow-writes",
                "--listen=127.0.0.1:0",
                "--encryption-config=" + encryption,
                "--snapstore-temp-directory=" + folder.directory());
        RunningTool console = new ProcessTool(List.of(Repository.launcher("binnacle")))
                .start(line, System.getenv(), folder.directory(), new byte[0], false);
        try {
            Waiting.until(
                    "the console's URL",
                    EmbeddedWriter.PATIENCE,
                    () -> console.output().endsWith("\n"));
            String[] url = console.output().strip().split("#token=", 2);
            String session = post(url[0] + "api/session", "none", Map.of("token", url[1]))
                    .get("session")
                    .asText();
            JsonNode plan = post(url[0] + "api/undo/plan", session, Map.of("namespace", "shop"));
            post(url[0] + "api/undo/apply", session, Map.of("id", plan.get("id").asText()));
        } finally {
            console.await(Duration.ZERO);
        }
    }

    /** The console answers 202, after a wait, while it reads the history. */
    private static JsonNode post(String url, String session, Map<String, String> body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .headers("Content-Type", "application/json", "Authorization", "Bearer " + session)
                .timeout(EmbeddedWriter.PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (int attempt = 0; ; attempt++) {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() == 202 && attempt < 60) continue;
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
                return JSON.readTree(response.body());
            }
        }
    }
}
