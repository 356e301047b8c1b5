package io.binnacle.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Skip;
import io.binnacle.command.CommandFailure;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoryTest {
    private static final String DATABASE = "member/snap/db";

    /** Fails every change to a directory from a given one on, as if the process had died there. */
    private static final class DyingDisk extends ForwardingDisk {
        private int stepsLeft;

        DyingDisk(int steps) {
            super(SystemDisk.unsynced());
            stepsLeft = steps;
        }

        private void step() throws IOException {
            if (stepsLeft-- <= 0) throw new IOException("killed");
        }

        @Override
        public void createDirectories(Path directory) throws IOException {
            step();
            super.createDirectories(directory);
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            step();
            super.rename(from, to);
        }

        @Override
        public void deleteTree(Path directory) throws IOException {
            step();
            super.deleteTree(directory);
        }
    }

    @Test
    void aKillAtAnyStepLosesNoOldDataAndShowsNoHalfMember(@TempDir Path temp) throws Exception {
        for (int steps = 0; ; steps++) {
            Path root = withOldData(temp.resolve("after" + steps));
            try {
                restore(new DataDirectory(new DyingDisk(steps), root, null));
                assertThat(steps).isGreaterThan(6);
                return;
            } catch (IOException e) {
                assertThat(e).hasStackTraceContaining("killed");
            }
            DataDirectory directory = new DataDirectory(SystemDisk.unsynced(), root, null);
            if (!directory.isRestoreUnfinished()
                    && !Files.readString(root.resolve(DATABASE)).equals("old")) {
                assertThat(root.resolve("member/wal")).isNotEmptyDirectory();
            }
            restore(directory);
            assertThat(root.resolve(DATABASE)).hasContent("new");
            assertThat(directory.work()).doesNotExist();
            try (Stream<Path> entries = Files.list(root)) {
                assertThat(entries)
                        .anySatisfy(entry -> assertThat(entry.resolve(DATABASE)).hasContent("old"));
            }
            SystemDisk.unsynced().deleteTree(root);
        }
    }

    @Test
    void aLogsDirectoryThatMustStayIsReplacedFromWithinWhereverAKillComes(@TempDir Path temp) throws Exception {
        boolean killed = true;
        for (int steps = 0; killed; steps++) {
            Path home = temp.resolve("after" + steps);
            Path root = withOldData(home.resolve("data"));
            Path volume = home.resolve("volume");
            Files.createDirectories(volume.resolve("lost+found"));
            for (String segment : List.of("1.wal", "2.wal")) Files.writeString(volume.resolve(segment), "old");
            Path log = Files.createSymbolicLink(home.resolve("wal"), volume);
            try {
                restore(new DataDirectory(new DyingDisk(steps), root, log));
                killed = false;
            } catch (IOException e) {
                assertThat(e).hasStackTraceContaining("killed");
                restore(new DataDirectory(SystemDisk.unsynced(), root, log));
            }
            assertThat(log).isSymbolicLink();
            assertThat(SystemDisk.unsynced().list(volume))
                    .filteredOn(name -> !name.startsWith("quarantine-"))
                    .containsExactly("0000000000000000-0000000000000000.wal", "lost+found");
            assertThat(volume)
                    .isDirectoryRecursivelyContaining("glob:**/quarantine-*/1.wal")
                    .isDirectoryRecursivelyContaining("glob:**/quarantine-*/2.wal");
            SystemDisk.unsynced().deleteTree(home);
        }
    }

    @Test
    void aRunningMemberOrAnotherRestoreKeepsARestoreOut(@TempDir Path temp) throws IOException {
        DataDirectory directory = new DataDirectory(withOldData(temp));
        try (DiskFile database = new SystemDisk().open(temp.resolve(DATABASE), Disk.Open.WRITE)) {
            assertThat(database.tryLock(DiskFile.Lock.FLOCK_EXCLUSIVE)).isTrue();
            assertThatThrownBy(directory::claim).hasMessageContaining("a member is running");
            assertThatThrownBy(() -> directory.setAside(Instant.EPOCH)).hasMessageContaining("a member is running");
        }
        var claim = directory.claim();
        try (claim) {
            assertThatThrownBy(directory::claim).hasMessageContaining("another restore");
        }
    }

    @Test
    void rootLeavesTheFilesToTheirOldOwner(@TempDir Path temp) throws Exception {
        if (!Files.getAttribute(temp, "unix:uid").equals(0)) throw Skip.absent("root, who can give files away");
        try {
            Files.setAttribute(withOldData(temp).resolve("member"), "unix:uid", 4711);
        } catch (FileSystemException e) {
            throw Skip.absent("a root that can give files away: " + e.getMessage());
        }
        restore(new DataDirectory(temp));
        try (Stream<Path> paths = Files.walk(temp.resolve("member"))) {
            for (Path path : paths.toList()) {
                assertThat(Files.getAttribute(path, "unix:uid")).isEqualTo(4711);
            }
        }
    }

    private static Path withOldData(Path root) throws IOException {
        Files.createDirectories(root.resolve("member/snap"));
        Files.writeString(root.resolve(DATABASE), "old");
        return root;
    }

    private static void restore(DataDirectory directory) throws IOException, CommandFailure {
        var claim = directory.claim();
        try (claim) {
            Files.writeString(directory.stageDatabase(), "new");
            directory.stageLog(InitialCluster.of("a=http://127.0.0.1:2380", "token"), "a", RestoredMember.FIRST_TERM);
            directory.install(Instant.EPOCH);
        }
    }
}
