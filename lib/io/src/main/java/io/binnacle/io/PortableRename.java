package io.binnacle.io;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Replaces a file on any system. Windows refuses to replace an open file, but lets it be renamed and deleted. So there
 * it takes three steps:
 *
 * <ol>
 *   <li>Rename the old file to {@code NAME.being-replaced}.
 *   <li>Rename the new file to {@code NAME}.
 *   <li>Delete the old file.
 * </ol>
 *
 * <p>After a crash, {@link #settle} completes or undoes the steps when the name is next used.
 */
final class PortableRename {

    private PortableRename() {}

    static void rename(Path from, Path to) throws IOException {
        synchronized (PortableHandle.MONITOR) {
            settle(from);
            settle(to);
            try {
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            } catch (AccessDeniedException refused) {
                if (FileModes.exist(to) || !Files.isRegularFile(to)) throw refused;
                Files.move(to, aside(to), StandardCopyOption.ATOMIC_MOVE);
                try {
                    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
                } finally {
                    settle(to);
                }
            }
        }
    }

    /** Deletes the renamed old file if the new one is in place, and otherwise renames it back. */
    static void settle(Path path) throws IOException {
        if (FileModes.exist(path) || path.getFileName() == null) return;
        synchronized (PortableHandle.MONITOR) {
            Path aside = aside(path);
            if (!Files.exists(aside)) return;
            if (Files.exists(path)) {
                Files.delete(aside);
            } else {
                Files.move(aside, path, StandardCopyOption.ATOMIC_MOVE);
            }
        }
    }

    private static Path aside(Path path) {
        return path.resolveSibling(path.getFileName() + ".being-replaced");
    }
}
