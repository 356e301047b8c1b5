package io.binnacle.etcdutl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.command.Console;
import io.binnacle.io.SystemDisk;
import java.io.ByteArrayOutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotStatusTest {
    private static final Bytes BUCKET = Bytes.utf8("any");

    private record Said(int exit, String text) {}

    private static Said status(Path file) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int exit = Etcdutl.run(
                List.of("snapshot", "status", file.toString()), Console.detached(Map.of(), Path.of(""), said));

        return new Said(exit, said.toString(StandardCharsets.UTF_8));
    }

    @Test
    void aFileThatWasCutOffSaysWhereAndIsNotCopied(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("s.db");
        try (BoltFile made = BoltFile.open(new SystemDisk(), file, BoltOptions.defaults())) {
            BoltWriter writer = made.begin();
            writer.createBucket(BUCKET);
            writer.put(BUCKET, Bytes.utf8("large"), Bytes.of(new byte[300_000])); // most of the file
            writer.commit();
        }
        assertThat(status(file).exit()).isZero();

        try (FileChannel cut = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (long left : new long[] {150_000, 16_384, 8_192}) {
                cut.truncate(left);

                Said said = status(file);

                assertThat(said.exit()).isEqualTo(2);
                assertThat(said.text()).startsWith("unexpected fault: the file ends at byte " + left + " of ");
            }
        }
        try (var files = Files.list(folder)) {
            assertThat(files).containsExactly(file);
        }
    }
}
