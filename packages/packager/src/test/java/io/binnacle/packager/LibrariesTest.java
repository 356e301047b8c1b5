package io.binnacle.packager;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LibrariesTest {
    @Test
    void aJarOfAnUnlistedGroupIsRefused(@TempDir Path root) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("packages/licenses")).resolve("libraries.tsv"),
                "org.example\tMIT\tx\n");
        Files.writeString(
                Files.createDirectories(root.resolve("server/etcd/target")).resolve("classpath"),
                "/m2/org/example/other/a/1/a-1.jar");
        Libraries libraries = new Libraries(root);
        assertThatThrownBy(() -> libraries.add(Program.ETCD, root.resolve("a-1.jar")))
                .hasMessageStartingWith("the licence of a-1.jar is unknown");
    }
}
