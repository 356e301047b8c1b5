package io.binnacle.base;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Locale;

/** Describes why a file or directory cannot be used. The JDK often conveys this only through the exception type. */
public final class FileFault {

    private FileFault() {}

    /** The OS error text as etcd prints it, without the operation and path. */
    public static String reason(IOException failed) {
        return switch (failed) {
            case NoSuchFileException unused -> "no such file or directory";
            case AccessDeniedException unused -> "permission denied";
            case FileAlreadyExistsException unused -> "file exists";
            case DirectoryNotEmptyException unused -> "directory not empty";
            case NotDirectoryException unused -> "not a directory";
            case FileSystemException other when other.getReason() != null -> small(other.getReason());
            default -> failed.getMessage() == null ? failed.getClass().getSimpleName() : small(failed.getMessage());
        };
    }

    private static String small(String words) {
        return words.isEmpty() ? words : words.substring(0, 1).toLowerCase(Locale.ROOT) + words.substring(1);
    }
}
