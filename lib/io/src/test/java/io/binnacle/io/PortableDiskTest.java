package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.io.windows.WindowsFiles;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What only the portable disk has to get right; {@link SystemDiskTest} has the rest. */
@Timeout(120)
class PortableDiskTest {

    private final Disk disk = new SystemDisk(PageAccess.DEFAULT, true, /* portable= */ true);

    @TempDir
    private Path directory = Path.of("/");

    /** Locks a file if it can, says so, and holds it until its input ends. */
    static final class Rival {
        private Rival() {}

        public static void main(String[] arguments) throws IOException {
            try (DiskFile file = new SystemDisk().open(Path.of(arguments[0]), Disk.Open.WRITE)) {
                System.out.println(Platform.hasNativeCalls() + " " + file.tryLock(DiskFile.Lock.OFD_EXCLUSIVE));
                System.in.readAllBytes();
            }
        }
    }

    private static Process rival(Path file, String nativeAccess) throws IOException {
        return new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "--illegal-native-access=" + nativeAccess,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Rival.class.getName(),
                        file.toString())
                .start();
    }

    @Test
    void aLockOutlastsOtherOpenersAndTheyLeaveNoDescriptors() throws IOException, InterruptedException {
        Path path = directory.resolve("f");
        try (DiskFile holder = disk.open(path, Disk.Open.CREATE_NEW)) {
            assertThat(holder.tryLock(DiskFile.Lock.OFD_EXCLUSIVE)).isTrue();
            for (int round = 0; round < 100; round++) {
                DiskFile other = disk.open(path, round % 2 == 0 ? Disk.Open.READ : Disk.Open.WRITE);
                assertThat(other.tryLock(DiskFile.Lock.FLOCK_SHARED)).isFalse();
                other.close();
                assertThatThrownBy(() -> other.read(0, ByteBuffer.allocate(1))).isInstanceOf(IOException.class);
            }
            assertThat(descriptorsOf(path)).isEqualTo(3);

            Process rival = rival(path, "deny");
            rival.getOutputStream().close();
            assertThat(rival.inputReader().readLine()).as("native, locked").isEqualTo("false false");
            assertThat(rival.waitFor()).isZero();
        }
        assertThat(descriptorsOf(path)).isZero();
    }

    @Test
    void theLockThatEtcdHoldsOnItsLogCountsUntilItsProcessIsKilled() throws IOException, InterruptedException {
        Path path = directory.resolve("f");
        try (DiskFile file = disk.open(path, Disk.Open.CREATE_NEW)) {
            Process rival = rival(path, "allow");
            try {
                assertThat(rival.inputReader().readLine()).as("native, locked").isEqualTo("true true");
                assertThat(file.tryLock(DiskFile.Lock.OFD_EXCLUSIVE)).isFalse();
            } finally {
                rival.destroyForcibly().waitFor();
            }
            assertThat(file.tryLock(DiskFile.Lock.OFD_EXCLUSIVE)).isTrue();
        }
    }

    @Test
    void aCrashWhileWindowsReplacesAFileLeavesTheOldOrTheNew() throws IOException {
        Path windows = new WindowsFiles(directory.getFileSystem().provider()).wrap(directory);
        Path file = windows.resolve("db");
        Path aside = windows.resolve("db.being-replaced");

        Files.writeString(aside, "old");
        assertThat(disk.exists(file)).isTrue();
        assertThat(Files.readString(file)).isEqualTo("old");

        Files.writeString(aside, "older");
        disk.open(file, Disk.Open.READ).close();
        assertThat(Files.readString(file)).isEqualTo("old");
        assertThat(disk.list(windows)).containsExactly("db");
    }

    private static int descriptorsOf(Path file) throws IOException {
        int count = 0;
        for (File link : new File("/proc/self/fd").listFiles()) {
            if (link.getCanonicalPath().equals(file.toRealPath().toString())) count++;
        }
        return count;
    }
}
