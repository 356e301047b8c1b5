package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.io.DataLayout;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where a member keeps its files. The paths are absolute.
 *
 * @param walDirText as given, empty for the default location
 */
public record DirectoryFlags(Path dataDir, boolean dataDirDefaulted, Path walDir, String walDirText) {

    static DirectoryFlags of(Flags flags, String name) throws ConfigError {
        boolean noDataDir = flags.text("data-dir", "").isEmpty();
        Path dataDir = absolute(noDataDir ? name + ".etcd" : flags.text("data-dir", ""));
        String walDir = flags.text("wal-dir", "");
        return new DirectoryFlags(
                dataDir, noDataDir, walDir.isEmpty() ? dataDir.resolve(DataLayout.WAL) : absolute(walDir), walDir);
    }

    /** The JVM replaces the bytes that it cannot decode, so the member would start empty under a similar name. */
    private static Path absolute(String given) throws ConfigError {
        Path path = Path.of(given).toAbsolutePath().normalize();
        if (path.toString().indexOf('\ufffd') < 0 || Files.exists(path)) return path;
        throw new ConfigError("the path " + path + " is not UTF-8, which Java needs");
    }
}
