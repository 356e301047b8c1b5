package io.binnacle.etcd.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class AuditFileTest {
    enum Rotation {
        RENAME,
        RENAME_AND_CREATE,
        REPLACE_BY_A_LONGER_FILE,
        DELETE,
        TRUNCATE,
        MOVE_THE_DIRECTORY
    }

    @TempDir
    private Path directory;

    private Path path;
    private AuditFile file;
    private int reopenings;

    /** How many more times the file is deleted between the look at it and the write. */
    private int races;

    @BeforeEach
    void open() throws IOException {
        path = directory.resolve("logs/audit.log");
        file = new AuditFile(path, new LogRotation(100, 0, 0, false, false), this::heading, () -> reopenings++);
    }

    @AfterEach
    void close() throws IOException {
        file.close();
    }

    private byte[] heading() {
        try {
            if (races-- > 0) Files.delete(path);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return "heading\n".getBytes(US_ASCII);
    }

    private void write(String line) throws IOException {
        file.write((line + "\n").getBytes(US_ASCII));
    }

    @ParameterizedTest
    @EnumSource
    void theNextLinesAreAtThePathAfter(Rotation rotation) throws IOException {
        write("before");
        Path aside = directory.resolve("aside");
        switch (rotation) {
            case RENAME -> Files.move(path, aside);
            case RENAME_AND_CREATE -> {
                Files.move(path, aside);
                Files.createFile(path);
            }
            case REPLACE_BY_A_LONGER_FILE -> {
                Files.delete(path);
                Files.writeString(path, "\n".repeat(30));
            }
            case DELETE -> Files.delete(path);
            case TRUNCATE -> Files.writeString(path, "");
            case MOVE_THE_DIRECTORY -> Files.move(directory.resolve("logs"), aside);
        }

        write("one");
        write("two");

        assertThat(Files.readString(path).stripLeading()).isEqualTo("heading\none\ntwo\n");
        assertThat(reopenings).isOne();
        if (Files.isRegularFile(aside)) assertThat(aside).hasContent("heading\nbefore\n");
    }

    @Test
    void itsOwnRotationBeginsWithAHeadingAndIsNoReopening() throws IOException {
        write("x".repeat(90));
        write("one");
        write("two");

        assertThat(path).hasContent("heading\none\ntwo\n");
        assertThat(reopenings).isZero();
    }

    @Test
    void linesThatMeetARotationAreWrittenAgain() throws IOException {
        races = 1;
        write("one");

        assertThat(path).hasContent("heading\none\n");
    }

    @Test
    void linesThatReachNoFileAtThePathAreAFailure() throws IOException {
        races = Integer.MAX_VALUE;
        assertThatIOException().isThrownBy(() -> write("lost"));
        races = 0;
        Files.createDirectory(path);
        assertThatIOException().isThrownBy(() -> write("lost"));

        Files.delete(path);
        write("one");

        assertThat(path).hasContent("heading\none\n");
    }
}
