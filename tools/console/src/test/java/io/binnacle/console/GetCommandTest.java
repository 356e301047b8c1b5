package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.etcdbrctl.fixture.ShopCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GetCommandTest {
    private static final String WEB = "/registry/deployments/shop/web";

    private final Path snapshot;
    private final Path configuration;

    GetCommandTest(@TempDir Path directory) throws IOException {
        snapshot = ShopCluster.snapshot(directory);
        configuration = ShopCluster.encryptionConfig(directory);
    }

    @Test
    void anObjectIsPrintedAsKubectlWouldAtAnyRevision() {
        Run now = get(WEB);
        assertThat(now.out())
                .startsWith("apiVersion: apps/v1\nkind: Deployment\n")
                .contains("\n  replicas: 3\n");
        assertThat(now.out() + now.err()).doesNotContain("managedFields", "masked");
        assertThat(get(WEB, "-o", "json", "--at", "396", "--show-managed-fields")
                        .out())
                .contains("\"managedFields\": [", "\"resourceVersion\": \"396\"", "\"replicas\": 2");
    }

    @Test
    void aSecretNeedsItsKeyAndAFlag() {
        String secret = "/registry/secrets/shop/under-aesgcm";
        String keys = "--encryption-config=" + configuration;
        assertThat(get(secret).failure()).contains("k8s:enc:aesgcm:v1:aesgcm-1", "--encryption-config");
        Run masked = get(secret, keys);
        assertThat(masked.out()).contains("kind: Secret", "(hidden)");
        assertThat(masked.err()).contains("--show-secrets");
        assertThat(get(secret, keys, "--show-secrets").out())
                .contains("kind: Secret")
                .doesNotContain("(hidden)");
    }

    @Test
    void whatCannotBePrintedSaysWhy() {
        assertThat(get("/typo").failure()).contains("there is no key /typo at revision 1056");
        assertThat(get(WEB, "-o", "wide").failure()).contains("must be yaml or json");
        assertThat(get(WEB, "-w", "json").failure()).contains("-o json");
        assertThat(get(WEB, "--at", "").failure()).contains("--at is empty");
        assertThat(get(WEB, "--at", "2000").failure()).contains("the newest is 1056");
        Run cut = get("/app/cut-envelope");
        assertThat(cut.out()).startsWith("00000000  6b 38 73 00");
        assertThat(cut.err()).contains("not well-formed protobuf");
    }

    private Run get(String... arguments) {
        return Run.of(Stream.concat(Stream.of("get", "--snapshot=" + snapshot), Stream.of(arguments))
                .toArray());
    }

    @Test
    void aTimeNeedsNoBackupsAndCountsFromTheSnapshotsEnd() {
        assertThat(get(WEB, "--at", "1s ago").out()).contains("kind: Deployment");
        assertThat(get(WEB, "--at", "1h ago").failure()).containsPattern("no change is known by [-0-9T:]+Z,");
    }
}
