package io.binnacle.packager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StampTest {

    @Test
    void aCheckoutThatGitRefusesIsStampedByItsFiles(@TempDir Path root, @TempDir Path scratch) throws IOException {
        Instant time = Instant.parse("2026-01-02T03:04:05Z");
        Files.setLastModifiedTime(Files.createFile(root.resolve("pom.xml")), FileTime.from(time));
        Files.writeString(root.resolve(".git"), "gitdir: " + root.resolve("unreadable"));

        assertThat(Stamp.of(new Workshop(root, scratch), "amd64").time()).isEqualTo(time);
    }
}
