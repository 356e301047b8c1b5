package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.Flags;
import io.binnacle.io.DataLayout;
import java.nio.file.Path;

/**
 * Where a member keeps its files. The paths are absolute.
 *
 * @param walDirText as given, empty for the default location
 */
public record DirectoryFlags(Path dataDir, boolean dataDirDefaulted, Path walDir, String walDirText) {

    static DirectoryFlags of(Flags flags, String name) {
        boolean noDataDir = flags.text("data-dir", "").isEmpty();
        Path dataDir = Path.of(noDataDir ? name + ".etcd" : flags.text("data-dir", ""))
                .toAbsolutePath()
                .normalize();
        String walDir = flags.text("wal-dir", "");
        return new DirectoryFlags(
                dataDir,
                noDataDir,
                walDir.isEmpty()
                        ? dataDir.resolve(DataLayout.WAL)
                        : Path.of(walDir).toAbsolutePath().normalize(),
                walDir);
    }
}
