package io.binnacle.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Skip;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderStoreTest extends StoreContract {
    @TempDir
    Path folder;

    @Override
    protected ObjectStore open(String prefix) {
        return new FolderStore(folder, prefix);
    }

    @Nested
    final class WithoutHardLinks extends StoreContract {
        @Override
        protected ObjectStore open(String prefix) {
            return new FolderStore(folder, prefix, (link, unused) -> {
                throw new FileSystemException(link.toString(), null, "Operation not permitted");
            });
        }
    }

    @Test
    void aDanglingLinkIsListedAndCannotBeRead() throws IOException {
        Files.createSymbolicLink(folder.resolve("a"), folder.resolve("gone"));
        assertThat(names(open(""), "", "")).containsExactly("a");
        assertThatThrownBy(() -> text(open(""), "a")).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void whatAKilledWriterLeftIsHiddenAndLaterRemoved() throws IOException {
        Path uploads = Files.createDirectories(folder.resolve("p/.uploads"));
        Path running = Files.writeString(uploads.resolve("1.part"), "half");
        Path abandoned = Files.writeString(uploads.resolve("2.part"), "half");
        Files.setLastModifiedTime(abandoned, FileTime.from(Instant.now().minus(Duration.ofHours(2))));
        assertThat(open("p").list("", "")).isEmpty();
        put(open("p"), "a", "x");
        try (Stream<Path> left = Files.list(uploads)) {
            assertThat(left).containsExactly(running);
        }
    }

    @Test
    void readingCreatesNothingAndWritingCreatesPrivateFiles() throws IOException {
        assertThat(open("p").list("", "")).isEmpty();
        assertThat(folder).isEmptyDirectory();
        put(open("p"), "v2/a", "x");
        assertThat(List.of("p", "p/v2", "p/v2/a"))
                .map(name -> PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name))))
                .containsExactly("rwx------", "rwx------", "rw-------");
    }

    @Test
    void aFileInPlaceOfTheFolderIsNotTakenForAnEmptyStore() throws IOException {
        Path file = Files.createFile(folder.resolve("p"));
        assertThatThrownBy(() -> open("p").list("", "")).hasMessage("cannot list " + file + ": not a directory");
        assertThatThrownBy(() -> put(open("p"), "a", "x")).hasMessageStartingWith("cannot write " + file);
    }

    @Test
    void whatRootCreatesBelongsToTheOwnerOfTheFolderButNotOfItsParent() throws IOException {
        if (!Files.getAttribute(folder, "unix:uid").equals(0)) throw Skip.absent("root, who can give files away");
        Files.setAttribute(folder, "unix:gid", 4711);
        Files.setAttribute(folder, "unix:uid", 4712);
        put(open("new/prefix"), "journal/1", "x");
        put(new WithoutHardLinks().open("new/prefix"), "v2/a", "x");
        try (Stream<Path> all = Files.walk(folder)) {
            assertThat(all)
                    .allSatisfy(path -> assertThat(Files.readAttributes(path, "unix:uid,gid"))
                            .isEqualTo(Map.of("uid", 4712, "gid", 4711)));
        }
        put(new FolderStore(folder.resolve("roots")), "a", "x");
        assertThat(Files.getAttribute(folder.resolve("roots/a"), "unix:uid")).isEqualTo(0);
    }
}
