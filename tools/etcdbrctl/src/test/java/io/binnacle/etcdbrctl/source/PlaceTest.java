package io.binnacle.etcdbrctl.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlaceTest {
    private static final List<String> SERVICE = List.of("https://etcd-client:2379");
    private static final List<String> LOCAL = List.of("http://127.0.0.1:2379");

    private final Path root;

    PlaceTest(@TempDir Path root) {
        this.root = root;
    }

    private String place(List<String> endpoints, String host, String boot, String authority, String namespace)
            throws IOException {
        Path kernel = root.resolve("proc/sys/kernel");
        Files.createDirectories(kernel.resolve("random"));
        Path account = Files.createDirectories(root.resolve("var/run/secrets/kubernetes.io/serviceaccount"));
        Files.writeString(kernel.resolve("hostname"), host);
        Files.writeString(kernel.resolve("random/boot_id"), boot);
        Files.writeString(account.resolve("ca.crt"), authority);
        Files.writeString(account.resolve("namespace"), namespace);
        return Place.of(endpoints, root);
    }

    @Test
    void aNewPodIsInTheSamePlaceOnlyInItsClusterAndNamespace() throws IOException {
        assertThat(place(SERVICE, "backup-1", "1", "ours", "prod"))
                .isEqualTo(place(SERVICE, "backup-2", "2", "ours", "prod"))
                .isNotEqualTo(place(SERVICE, "backup-1", "1", "theirs", "prod"))
                .isNotEqualTo(place(SERVICE, "backup-1", "1", "ours", "drill"));
        assertThat(place(LOCAL, "main-0", "1", "ours", "prod"))
                .isEqualTo(place(LOCAL, "main-0", "2", "ours", "prod"))
                .isNotEqualTo(place(LOCAL, "events-0", "1", "ours", "prod"));
    }

    @Test
    void aCloneOfAMachineIsElsewhere() throws IOException {
        assertThat(place(LOCAL, "host", "1", "", ""))
                .isEqualTo(place(LOCAL, "host", "1", "", ""))
                .isNotEqualTo(place(LOCAL, "host", "2", "", ""));
    }
}
