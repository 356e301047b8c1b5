package io.binnacle.packager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StampTest {

    @Test
    void aCheckoutThatGitRefusesIsStampedByItsFiles(@TempDir Path root, @TempDir Path scratch) throws IOException {
        Instant time = Instant.parse("2026-01-02T03:04:05Z");
        Files.setLastModifiedTime(Files.createFile(root.resolve("pom.xml")), FileTime.from(time));
        Files.writeString(root.resolve(".git"), "gitdir: " + root.resolve("unreadable"));

        assertThat(Stamp.of(new Workspace(root, scratch), "amd64").time()).isEqualTo(time);
    }

    @Test
    void aCheckoutsPackageIsNewerThanItsLastRelease(@TempDir Path root, @TempDir Path scratch) throws IOException {
        Workspace workspace = new Workspace(root, scratch);
        workspace.ask(List.of("sh", "-ec", "git init; git -c user.name=a -c user.email= commit --allow-empty -m a"));
        assertThat(Stamp.of(workspace, "amd64").packageVersion()).matches("[0-9.]+~git\\d{14}.+");
        workspace.ask(List.of("git", "tag", "v1.2.0-rc.1"));
        assertThat(Stamp.of(workspace, "amd64").packageVersion()).startsWith("1.2.0~rc.1+git");
    }
}
