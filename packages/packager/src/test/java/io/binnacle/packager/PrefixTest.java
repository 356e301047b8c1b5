package io.binnacle.packager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PrefixTest {
    private static final String JAR = "lib/binnacle/lib/one.jar";

    private static void install(Path prefix, String jar, String text) throws IOException {
        new Prefix(prefix, Product.SERVER)
                .install(Contents.commands(Product.SERVER, "..").text(jar, text), Instant.EPOCH);
    }

    @Test
    void aCommandOfOthersStopsTheInstallationBeforeAnyChange(@TempDir Path prefix) throws IOException {
        Path theirs =
                Files.writeString(Files.createDirectory(prefix.resolve("bin")).resolve("etcdutl"), "theirs");
        assertThatThrownBy(() -> install(prefix, JAR, "")).hasMessageStartingWith(theirs + " was not installed");
        assertThat(Tree.of(prefix).nodes()).containsOnlyKeys("bin", "bin/etcdutl");
        assertThat(theirs).hasContent("theirs");
    }

    @Test
    void aUnitOfTheSystemIsNotHiddenUnlessOursWasThereFirst(@TempDir Path root) throws IOException {
        String unit = "lib/systemd/system/etcd.service";
        Path prefix = root.resolve("usr/local");
        install(prefix, unit, "ours");
        Files.createFile(
                Files.createDirectories(root.resolve("usr/lib/systemd/system")).resolve("etcd.service"));
        install(prefix, unit, "upgraded");
        assertThat(prefix.resolve(unit)).hasContent("upgraded");

        new Prefix(prefix, Product.SERVER).uninstall();
        install(prefix, unit, "ours");
        assertThat(prefix.resolve(unit)).doesNotExist();
    }

    @Test
    void anUpgradeLeavesNoOldJarOrCache(@TempDir Path prefix) throws IOException {
        install(prefix, JAR, "");
        Files.createFile(prefix.resolve("lib/binnacle/lib/server-1.aot"));
        install(prefix, "lib/binnacle/lib/two.jar", "");
        assertThat(Tree.of(prefix.resolve("lib/binnacle/lib")).nodes()).containsOnlyKeys("two.jar");
    }

    @Test
    void anUpgradeDoesNotChangeAnOpenFile(@TempDir Path prefix) throws IOException {
        install(prefix, JAR, "old");
        try (InputStream open = Files.newInputStream(prefix.resolve(JAR))) {
            install(prefix, JAR, "new");
            assertThat(open).hasContent("old");
        }
        assertThat(prefix.resolve(JAR)).hasContent("new");
    }

    @Test
    void uninstallingKeepsWhatOthersMade(@TempDir Path prefix) throws IOException {
        Files.createDirectory(prefix.resolve("bin"));
        install(prefix, JAR, "");
        Files.createFile(prefix.resolve("lib/binnacle/data"));
        new Prefix(prefix, Product.SERVER).uninstall();
        assertThat(prefix.resolve("bin")).isEmptyDirectory();
        assertThat(prefix.resolve("lib/binnacle").toFile().list()).containsExactly("data");
    }
}
