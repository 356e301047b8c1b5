package io.binnacle.etcd;

import io.binnacle.base.FileFault;
import io.binnacle.base.Volumes;
import io.binnacle.etcd.log.Markers;
import io.binnacle.member.replication.startup.DirectoryKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports what a data directory holds and who may read it, before startup, as etcd does. */
final class DirectoryLog {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLog.class);
    private static final String OWNER_ONLY = "rwx------";

    private DirectoryLog() {}

    /**
     * Logs what the directory contains, as etcd does.
     *
     * @return 0, or the exit code if a member cannot start from this directory
     */
    static int identify(Path directory) {
        List<String> names;
        try (Stream<Path> entries = Files.list(directory)) {
            names = entries.map(entry -> entry.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException absent) {
            names = List.of();
        } catch (IOException failed) {
            String operation = failed instanceof NotDirectoryException ? "readdirent " : "open ";
            return failed(directory, operation + directory + ": " + FileFault.reason(failed));
        }
        for (String name : names) {
            if (DirectoryKind.of(List.of(name)) != DirectoryKind.EMPTY || Volumes.isOwnEntry(name)) continue;
            LOG.atWarn()
                    .addKeyValue("filename", name)
                    .addKeyValue("data-dir", directory.toString())
                    .log("found invalid file under data directory");
        }
        DirectoryKind kind = DirectoryKind.of(names);
        if (kind == DirectoryKind.BOTH) {
            LOG.atError().addMarker(Markers.FATAL).log(kind.refusal());
            return 1;
        }
        String type = kind.name().toLowerCase(Locale.ROOT);
        LOG.atInfo()
                .addKeyValue("data-dir", directory.toString())
                .addKeyValue("dir-type", type)
                .log(
                        kind == DirectoryKind.EMPTY
                                ? "Initialize and start etcd server"
                                : "server has already been initialized");
        if (kind != DirectoryKind.PROXY) return 0;
        LOG.atError().addMarker(Markers.PANIC).addKeyValue("dir-type", type).log(kind.refusal());
        return 2;
    }

    private static int failed(Path directory, String why) {
        LOG.atError()
                .addMarker(Markers.FATAL)
                .addKeyValue("dir", directory.toString())
                .addKeyValue("error", why)
                .log("failed to list data directory");
        return 1;
    }

    /** Logs etcd's warning if the directory exists and is accessible to other users. The member starts anyway. */
    static void warnOfMode(Path directory) {
        if (!Files.isDirectory(directory)) return;
        try {
            Set<PosixFilePermission> held = Files.getPosixFilePermissions(directory);
            String mode = PosixFilePermissions.toString(held);
            if (mode.equals(OWNER_ONLY)) return;
            LOG.atWarn()
                    .addKeyValue(
                            "error",
                            "directory \"" + directory + "\" exist, but the permission is \"d" + mode
                                    + "\". The recommended permission is \"-" + OWNER_ONLY
                                    + "\" to prevent possible unprivileged access to the data")
                    .log("check file permission");
        } catch (IOException | UnsupportedOperationException unknown) {
            LOG.atDebug()
                    .addKeyValue("path", directory.toString())
                    .addKeyValue("error", unknown.toString())
                    .log("cannot determine the directory's permissions");
        }
    }
}
