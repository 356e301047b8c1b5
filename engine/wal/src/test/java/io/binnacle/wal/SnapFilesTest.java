package io.binnacle.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.DataLayout;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files a purge takes. */
class SnapFilesTest {

    @Test
    void aReceivedDatabaseStaysUntilItIsAppliedHoweverManyFollowIt(@TempDir Path directory) throws IOException {
        SnapFiles files = new SnapFiles(new SystemDisk(), directory);
        for (long index = 10; index <= 40; index += 10) {
            Files.createFile(directory.resolve(DataLayout.receivedName(index)));
        }

        assertThat(files.purge(1, 19)).containsExactly(DataLayout.receivedName(10));
        assertThat(files.purge(1, 40)).containsExactly(DataLayout.receivedName(20), DataLayout.receivedName(30));
    }
}
