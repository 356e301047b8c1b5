package io.binnacle.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileFaultTest {

    private static String reason(ThrowingCallable action) {
        return FileFault.reason(catchThrowableOfType(IOException.class, action));
    }

    @Test
    void whatTheSystemRefusesHasItsReason(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(reason(() -> Files.readAllBytes(directory.resolve("absent"))))
                .isEqualTo("no such file or directory");
        assertThat(reason(() -> Files.createFile(file))).isEqualTo("file exists");
        assertThat(reason(() -> Files.delete(directory))).isEqualTo("directory not empty");
        assertThat(reason(() -> Files.createFile(file.resolve("below")))).isEqualTo("not a directory");
        assertThat(reason(() -> Files.readAllBytes(directory))).isEqualTo("is a directory");
    }

    @Test
    void anExceptionWithoutAMessageHasAReasonToo() {
        // root is never denied access
        assertThat(FileFault.reason(new AccessDeniedException("/data"))).isEqualTo("permission denied");
        assertThat(FileFault.reason(new FileSystemException("/data", null, "Read-only file system")))
                .isEqualTo("read-only file system");
        assertThat(FileFault.reason(new ClosedByInterruptException())).isEqualTo("ClosedByInterruptException");
    }
}
