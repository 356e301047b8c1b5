package io.binnacle.etcdutl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.command.Console;
import io.binnacle.io.SystemDisk;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefragTest {
    private static final int MEMBER = 4_711;

    private static Path database(Path directory) throws Exception {
        Path file = Files.createDirectories(directory.resolve("member/snap")).resolve("db");
        try (BoltFile made = BoltFile.open(new SystemDisk(), file, BoltOptions.defaults())) {
            BoltWriter writer = made.begin();
            writer.createBucket(Bytes.of(new byte[] {'k'}));
            writer.commit();
        }
        return file;
    }

    @Test
    void theNewFileHasTheOwnerAndTheModeOfTheOldOne(@TempDir Path directory) throws Exception {
        Path file = database(directory);
        boolean root = Files.getAttribute(directory, "unix:uid").equals(0);
        int owner = root ? MEMBER : (int) Files.getAttribute(directory, "unix:uid");
        if (root) { // only root can change a file's owner
            Files.setAttribute(file, "unix:uid", MEMBER);
            Files.setAttribute(file, "unix:gid", MEMBER);
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        Object before = Files.getAttribute(file, "unix:ino");

        int exit = Etcdutl.run(
                List.of("defrag", "--data-dir", directory.toString()),
                Console.detached(Map.of(), Path.of(""), new ByteArrayOutputStream()));

        assertThat(exit).isZero();
        assertThat(Files.getAttribute(file, "unix:ino")).isNotEqualTo(before);
        assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(owner);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
    }
}
