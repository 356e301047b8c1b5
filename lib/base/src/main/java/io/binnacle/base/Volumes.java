package io.binnacle.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/** How the root of a volume differs from other directories: it is never quite empty, and it cannot be replaced. */
public final class Volumes {
    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    private static final int MOUNT_POINT_FIELD = 4;
    /** Made by ext4 and its quotas, ZFS, snapper, NetApp and GlusterFS. */
    private static final Set<String> OWN_ENTRIES =
            Set.of("lost+found", "aquota.user", "aquota.group", ".zfs", ".snapshots", ".snapshot", ".trashcan");

    private Volumes() {}

    /** Whether an entry of this name belongs to the file system. It may be unreadable, and must be left alone. */
    public static boolean isOwnEntry(String name) {
        return OWN_ENTRIES.contains(name);
    }

    /** Whether a directory holds nothing but the file system's own entries. */
    public static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.allMatch(entry -> isOwnEntry(entry.getFileName().toString()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Whether a directory exists and must stay where it is, so that only its contents can be replaced: it is a mount
     * point or a link, or its parent is not ours to change.
     */
    public static boolean isFixed(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) return false;
        Path real = directory.toRealPath();
        Path parent = real.getParent();
        return parent == null
                || Files.isSymbolicLink(directory)
                || !Files.isWritable(parent)
                || isMountPoint(real, parent);
    }

    /** Only the kernel's table shows a bind mount, which may be on the same device as its parent (proc(5)). */
    private static boolean isMountPoint(Path real, Path parent) throws IOException {
        if (!Files.isReadable(MOUNTS)) return !Files.getFileStore(real).equals(Files.getFileStore(parent));
        String escaped = real.toString()
                .replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011")
                .replace("\n", "\\012");
        return new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" ", -1))
                .anyMatch(fields -> fields.length > MOUNT_POINT_FIELD && fields[MOUNT_POINT_FIELD].equals(escaped));
    }
}
