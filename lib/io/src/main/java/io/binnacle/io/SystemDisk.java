package io.binnacle.io;

import io.binnacle.base.FileFault;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The real file system. It uses Linux's own calls where it can, and else only what Java has everywhere
 * (docs/adr/0020-embedding.md). Stateless and thread-safe.
 *
 * <p>Modes match etcd's: 0600 for files and 0700 for directories, both subject to the process's umask.
 */
public final class SystemDisk implements Disk {

    /** Permissions by bit, from the highest (owner reads, 0400) to the lowest (others execute, 0001). */
    private static final List<PosixFilePermission> BY_BIT = List.of(PosixFilePermission.values());

    private final PageAccess pageAccess;
    private final boolean syncs;
    private final boolean portable;

    /** A disk whose files are mapped for reading. */
    public SystemDisk() {
        this(PageAccess.DEFAULT);
    }

    /** A disk whose {@link DiskFile#pages()} use the given access method. */
    public SystemDisk(PageAccess pageAccess) {
        this(pageAccess, true, false);
    }

    /** A {@code portable} disk makes no native call even where it could. */
    SystemDisk(PageAccess pageAccess, boolean syncs, boolean portable) {
        this.pageAccess = pageAccess;
        this.syncs = syncs;
        this.portable = portable;
    }

    /** A disk that never syncs, so supposedly durable data is lost on power failure. */
    public static SystemDisk unsynced() {
        return new SystemDisk(PageAccess.DEFAULT, false, false);
    }

    private boolean isNative() {
        return !portable && Platform.hasNativeCalls();
    }

    private static void settle(Path path) throws IOException {
        try {
            PortableRename.settle(path);
        } catch (IOException failed) {
            throw named("finish replacing", path, failed);
        }
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        settle(path);
        FileHandle handle = isNative() ? NativeHandle.open(path, how) : PortableHandle.open(path, how);
        return new SystemFile(path, handle, pageAccess, syncs);
    }

    @Override
    public boolean exists(Path path) {
        try {
            settle(path);
        } catch (IOException unsettled) {
            return true; // under one of its two names; opening it tells what is wrong
        }
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public boolean isDirectory(Path path) {
        return Files.isDirectory(path);
    }

    @Override
    public long size(Path path) throws IOException {
        try {
            return Files.size(path);
        } catch (IOException failed) {
            throw named("size", path, failed);
        }
    }

    @Override
    public Object fileKey(Path path) throws IOException {
        Object key = stat(path).fileKey();
        return key == null ? new Object() : key; // no file keys on this system: treat every file as distinct
    }

    @Override
    public long usableBytes(Path path) {
        boolean known = path.toFile().getTotalSpace() > 0; // some file systems report no sizes
        return known ? path.toFile().getUsableSpace() : Long.MAX_VALUE;
    }

    @Override
    public long createdNanos(Path path) throws IOException {
        return stat(path).creationTime().to(TimeUnit.NANOSECONDS);
    }

    private static BasicFileAttributes stat(Path path) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class);
        } catch (IOException failed) {
            throw named("stat", path, failed);
        }
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> names = new ArrayList<>();
            entries.forEach(entry -> names.add(String.valueOf(entry.getFileName())));
            names.sort(SystemDisk::compareBytes);
            return names;
        } catch (IOException failed) {
            throw named("list", directory, failed);
        }
    }

    private static int compareBytes(String left, String right) {
        return Arrays.compareUnsigned(left.getBytes(StandardCharsets.UTF_8), right.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        try {
            Files.createDirectories(directory, FileModes.privateDirectory(directory));
        } catch (IOException failed) {
            throw named("create directory", directory, failed);
        }
    }

    @Override
    public void chmod(Path path, int mode) throws IOException {
        if (!FileModes.exist(path)) return;
        EnumSet<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (int bit = 0; bit < BY_BIT.size(); bit++) {
            if ((mode & (0400 >> bit)) != 0) permissions.add(BY_BIT.get(bit));
        }
        try {
            Files.setPosixFilePermissions(path, permissions);
        } catch (IOException failed) {
            throw named("chmod", path, failed);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try {
            if (isNative()) {
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            } else {
                PortableRename.rename(from, to);
            }
        } catch (IOException failed) {
            throw named("rename to " + to, from, failed);
        }
    }

    @Override
    public void link(Path file, Path name) throws IOException {
        try {
            Files.createLink(name, file);
        } catch (IOException failed) {
            throw named("link as " + name, file, failed);
        } catch (UnsupportedOperationException none) {
            Disk.super.link(file, name);
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        try {
            Files.delete(path);
        } catch (IOException failed) {
            throw named("delete", path, failed);
        }
    }

    @Override
    public void deleteTree(Path directory) throws IOException {
        if (!exists(directory)) return;
        if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            for (String name : list(directory)) deleteTree(directory.resolve(name));
        }
        delete(directory);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        if (!syncs || !FileModes.exist(directory)) return; // Java cannot open a directory on Windows
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException failed) {
            throw named("sync directory", directory, failed);
        }
    }

    /**
     * Wraps a failure with the path and operation in its message, preserving the exception types that callers
     * distinguish.
     */
    static IOException named(String operation, Path path, IOException failed) {
        IOException named = switch (failed) {
            case NoSuchFileException unused ->
                new NoSuchFileException(path.toString(), null, operation + ": No such file or directory");
            case NotDirectoryException unused ->
                new NotDirectoryException(operation + " " + path + ": Not a directory");
            case FileAlreadyExistsException unused ->
                new FileAlreadyExistsException(path.toString(), null, operation + ": File exists");
            default -> new IOException(operation + " " + path + ": " + FileFault.reason(failed));
        };
        named.initCause(failed);
        return named;
    }
}
