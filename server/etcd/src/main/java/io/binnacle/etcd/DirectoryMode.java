package io.binnacle.etcd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the permissions of the member's directories. Thread-safe. */
final class DirectoryMode {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryMode.class);
    private static final String OWNER_ONLY = "rwx------";

    private DirectoryMode() {}

    /** Logs etcd's warning if the directory exists and is accessible to other users. The member starts anyway. */
    static void warnOf(Path directory) {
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
