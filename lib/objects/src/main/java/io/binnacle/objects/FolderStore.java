package io.binnacle.objects;

import io.binnacle.base.Check;
import io.binnacle.base.FileFault;
import io.binnacle.base.Volumes;
import io.binnacle.io.Disk;
import io.binnacle.io.GradualOutput;
import io.binnacle.io.SystemDisk;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Objects as private files in a local or network folder. A file is written under a temporary name, synced, and then
 * linked to its own name, which fails if that is taken. Only creating an object creates folders, so a read-only mount
 * can be read. What root creates goes to the folder's owner.
 * Thread-safe, also between processes.
 */
public final class FolderStore implements ObjectStore {
    private static final int BLOCK_BYTES = 64 << 10;
    /** More than for scratch files, since a sync of a network folder takes several round trips. */
    private static final int UNSYNCED_BYTES_MAX = 8 << 20;

    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);
    private static final Duration LOCK_PAUSE = Duration.ofMillis(10);
    private static final int LOCK_ATTEMPTS = 3000;
    private static final String UNFINISHED = ".part";
    /** File locks belong to the process, so its threads take turns. */
    private static final Object RENAMING = new Object();

    /** Creates a hard link. */
    interface Linker {
        void link(Path link, Path existing) throws IOException;
    }

    private interface Step<T extends @Nullable Object> {
        T run() throws IOException;
    }

    private final Disk disk = new SystemDisk();
    private final Path container;
    private final Path root;
    private final Path uploads;
    private final Linker linker;

    /** A store in this folder, which need not exist yet. */
    public FolderStore(Path root) {
        this(root, "");
    }

    /** A store under a prefix of a folder that several stores may share. */
    public FolderStore(Path container, String prefix) {
        this(container, prefix, Files::createLink);
    }

    FolderStore(Path container, String prefix, Linker linker) {
        this.container = container.toAbsolutePath();
        this.root = Path.of(this.container.toString(), prefix);
        this.uploads = this.root.resolve(ObjectNames.UPLOADS);
        this.linker = linker;
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        Path target = root.resolve(ObjectNames.checked(name));
        Path temporary = explained("write", target, this::newTemporary);
        Closeable cleanup = () -> Files.deleteIfExists(temporary);
        try (cleanup;
                FileChannel file = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
            OutputStream out = new BufferedOutputStream(output(file, target), BLOCK_BYTES);
            content.writeTo(out);
            out.flush();
            return explained("write", target, () -> {
                file.force(true);
                Path folder = Check.present(target.getParent());
                createFolder(folder);
                boolean created = publish(temporary, target);
                disk.syncDirectory(folder); // also if the name was taken: its writer may have died before this step
                return created;
            });
        }
    }

    private static OutputStream output(FileChannel file, Path target) {
        OutputStream out = new GradualOutput(file, UNSYNCED_BYTES_MAX);
        return new BulkOutput() {
            @Override
            protected int writeSome(byte[] bytes, int offset, int length) throws IOException {
                return explained("write", target, () -> {
                    int count = Math.min(length, BLOCK_BYTES);
                    out.write(bytes, offset, count);
                    return count;
                });
            }
        };
    }

    /** Also removes what killed writers left. Ages are measured against the new file, so by the file server's clock. */
    private Path newTemporary() throws IOException {
        createFolder(uploads);
        Path temporary = Files.createTempFile(uploads, "", UNFINISHED);
        giveToOwnerOf(root, temporary);
        Instant limit = Files.getLastModifiedTime(temporary).toInstant().minus(ABANDONED_AFTER);
        for (Path file : entries(uploads)) {
            BasicFileAttributes found = file.toString().endsWith(UNFINISHED) ? attributes(file) : null;
            if (found != null && found.lastModifiedTime().toInstant().isBefore(limit)) Files.deleteIfExists(file);
        }
        return temporary;
    }

    private void createFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) return;
        Path parent = Check.present(folder.getParent());
        createFolder(parent);
        disk.createDirectories(folder);
        if (parent.startsWith(container)) giveToOwnerOf(parent, folder);
        disk.syncDirectory(parent);
    }

    /** One private file of root's would shut out the service whose store this is. */
    private static void giveToOwnerOf(Path folder, Path created) throws IOException {
        if (!Files.getAttribute(created, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0)) return;
        Map<String, Object> owner = Files.readAttributes(folder, "unix:uid,gid");
        if (Objects.equals(owner.get("uid"), 0)) return;
        try {
            Files.setAttribute(created, "unix:gid", owner.get("gid"), LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(created, "unix:uid", owner.get("uid"), LinkOption.NOFOLLOW_LINKS);
        } catch (FileSystemException notAllowed) {
            // A root without that capability is a container's own user, so the files are rightly its own.
        }
    }

    private boolean publish(Path temporary, Path target) throws IOException {
        try {
            linker.link(target, temporary);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (FileSystemException e) {
            if (canLink(temporary)) throw e;
            return renameIfAbsent(temporary, target);
        }
    }

    /** Tries it out, since the JDK reports the lack of hard links only in the words of the locale. */
    private boolean canLink(Path temporary) throws IOException {
        Path trial = uploads.resolve("link-" + temporary.getFileName());
        try {
            linker.link(trial, temporary);
        } catch (FileSystemException e) {
            return false;
        }
        Files.deleteIfExists(trial);
        return true;
    }

    /** A rename replaces its target, so writers exclude each other with a lock, which ends with its holder. */
    private boolean renameIfAbsent(Path temporary, Path target) throws IOException {
        Path lockFile = uploads.resolve("lock");
        synchronized (RENAMING) {
            try (FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                giveToOwnerOf(root, lockFile);
                for (int attempt = 1; lock.tryLock() == null; attempt++) {
                    if (attempt == LOCK_ATTEMPTS) {
                        throw new IOException("another process keeps " + lockFile + " locked");
                    }
                    Pause.REAL.waitNanos(LOCK_PAUSE.toNanos());
                }
                if (attributes(target) != null) return false;
                Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
                return true;
            }
        }
    }

    @Override
    public InputStream read(String name, long offset) throws IOException {
        Check.that(offset >= 0, "an offset is not negative");
        Path file = root.resolve(ObjectNames.checked(name));
        return explained("read", file, () -> {
            if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                throw new NoSuchFileException(file.toString());
            }
            return Channels.newInputStream(FileChannel.open(file).position(offset));
        });
    }

    @Override
    public List<StoredObject> list(String folder, String after) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        collect(ObjectNames.checkedFolder(folder), after, found);
        found.sort(Comparator.comparing(StoredObject::name));
        return found;
    }

    /** The system's limits on path length and on symbolic links bound the depth. */
    private void collect(String folder, String after, List<StoredObject> into) throws IOException {
        Path directory = root.resolve(folder);
        for (Path entry : explained("list", directory, () -> entries(directory))) {
            String name = folder + entry.getFileName();
            String inside = name + "/";
            if (inside.compareTo(after) < 0 && !after.startsWith(inside)) continue;
            if (!ObjectNames.isValid(name) || Volumes.isOwnEntry(name)) continue;
            BasicFileAttributes found = explained("list", entry, () -> attributes(entry));
            // A dangling link is listed, so that the loss of its object is noticed.
            if (found == null) found = attributes(entry, LinkOption.NOFOLLOW_LINKS);
            if (found == null) continue;
            if (found.isDirectory()) {
                collect(inside, after, into);
            } else if (!found.isOther() && name.compareTo(after) > 0) {
                into.add(new StoredObject(
                        name, found.size(), found.lastModifiedTime().toInstant()));
            }
        }
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static @Nullable BasicFileAttributes attributes(Path file, LinkOption... options) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class, options);
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    @Override
    public boolean delete(String name) throws IOException {
        Path file = root.resolve(ObjectNames.checked(name));
        explained("delete", file, () -> Files.deleteIfExists(file));
        return true;
    }

    private static <T extends @Nullable Object> T explained(String action, Path file, Step<T> step) throws IOException {
        try {
            return step.run();
        } catch (IOException e) {
            String message = "cannot " + action + " " + file + ": " + FileFault.reason(e);
            throw switch (e) {
                case InterruptedIOException unused -> e;
                case NoSuchFileException unused -> new NoSuchFileException(null, null, message);
                case AccessDeniedException unused ->
                    new AccessDeniedException(
                            null,
                            null,
                            message
                                    + "; run as the store's owner, and see that all its files are that user's (chown"
                                    + " -R)");
                default -> new IOException(message, e);
            };
        }
    }

    @Override
    public String location() {
        return root.toString();
    }

    @Override
    public void close() {}
}
