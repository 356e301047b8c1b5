package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GradualFilesTest {
    private static final long STEP = GradualShrink.STEP_BYTES;

    private final List<Long> truncations = new ArrayList<>();
    private final Disk disk = new ForwardingDisk(new SystemDisk()) {
        @Override
        public DiskFile open(Path path, Open how) throws IOException {
            return new ForwardingFile(super.open(path, how)) {
                @Override
                public void truncate(long length) throws IOException {
                    truncations.add(length);
                    super.truncate(length);
                }
            };
        }
    };

    @Test
    void outputSyncsAfterEveryStepHoweverTheWritesAreCut(@TempDir Path temp) throws IOException {
        byte[] bytes = new byte[4500];
        new Random(1).nextBytes(bytes);
        Path file = Files.createFile(temp.resolve("file"));
        Path events = temp.resolve("events");
        try (Recording syncs = new Recording();
                GradualOutput out = new GradualOutput(FileChannel.open(file, StandardOpenOption.WRITE), 1000)) {
            syncs.enable("jdk.FileForce").withoutThreshold();
            syncs.start();
            out.write(bytes[0]);
            out.write(bytes, 1, 3200);
            out.write(ByteBuffer.wrap(bytes, 3201, 1299));
            syncs.dump(events);
        }
        assertThat(file).hasBinaryContent(bytes);
        assertThat(RecordingFile.readAllEvents(events))
                .filteredOn(sync -> file.toString().equals(sync.getString("path")))
                .hasSize(4);
    }

    @Test
    void aLargeFileIsFreedInSteps(@TempDir Path temp) throws IOException {
        Path file = sparse(temp);
        GradualShrink.delete(disk, file);
        GradualShrink.delete(disk, file); // already gone
        assertThat(file).doesNotExist();
        assertThat(truncations).containsExactly(2 * STEP, STEP);
    }

    @Test
    void anInterruptedThreadStillDeletes(@TempDir Path temp) throws IOException {
        Path file = sparse(temp);
        Thread.currentThread().interrupt();
        try {
            GradualShrink.delete(disk, file);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(file).doesNotExist();
    }

    private static Path sparse(Path directory) throws IOException {
        try (DiskFile file = new SystemDisk().open(directory.resolve("large"), Disk.Open.CREATE_NEW)) {
            file.truncate(3 * STEP);
            return file.path();
        }
    }
}
