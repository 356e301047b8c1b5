package io.binnacle.io;

import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** The modes of new files. On Windows, which has none, a file inherits the access rules of its directory. */
public final class FileModes {

    private FileModes() {}

    /** Whether the path's file system has POSIX modes. */
    public static boolean exist(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** The attributes that create this file with mode 0600. */
    public static FileAttribute<?>[] privateFile(Path file) {
        return attributes(file, "rw-------");
    }

    /** The attributes that create this directory with mode 0700. */
    public static FileAttribute<?>[] privateDirectory(Path directory) {
        return attributes(directory, "rwx------");
    }

    private static FileAttribute<?>[] attributes(Path path, String mode) {
        if (!exist(path)) return new FileAttribute<?>[0];
        return new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))};
    }
}
