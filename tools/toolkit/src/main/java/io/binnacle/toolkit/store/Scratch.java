package io.binnacle.toolkit.store;

import io.binnacle.io.GradualShrink;
import io.binnacle.io.SystemDisk;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A private directory for temporary files. It is removed on closing or, if its process was killed, by the next process
 * that makes one beside it, so that a crash loop cannot fill the disk with copies of the database.
 */
public final class Scratch implements Closeable {
    private static final String PREFIX = "etcdbrctl-scratch-";
    private static final String LOCK = "lock";
    /** This process's directories. Their lock files must not be probed: closing a file releases the process's lock. */
    private static final Set<Path> OWN = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel lock;

    private Scratch(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /** Makes a directory, and its parent if that is missing. */
    public static synchronized Scratch in(Path parent) throws IOException {
        new SystemDisk().createDirectories(parent.toAbsolutePath());
        Path path = Files.createTempDirectory(parent, PREFIX);
        OWN.add(path.getFileName());
        Path unlocked = path.resolve("unlocked");
        Scratch scratch =
                new Scratch(path, FileChannel.open(unlocked, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*")) {
            scratch.lock.lock();
            Files.move(unlocked, path.resolve(LOCK));
            for (Path other : all) {
                if (!OWN.contains(other.getFileName())) scratch.removeIfAbandoned(other);
            }
            return scratch;
        } catch (IOException e) {
            scratch.close();
            throw e;
        }
    }

    private void removeIfAbandoned(Path other) throws IOException {
        try {
            if (!Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
                    || !Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(path))) {
                return;
            }
            try (FileChannel held = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
                if (held.tryLock() != null) new SystemDisk().deleteTree(other);
            }
        } catch (NoSuchFileException busy) {
            // Another process is just making or removing it.
        }
    }

    /** Whether a path is the scratch directory of this or another process. */
    public static boolean is(Path path) {
        return path.getFileName().toString().startsWith(PREFIX);
    }

    public Path path() {
        return path;
    }

    /** Deletes the files in steps that spare a member on the same disk. Nothing may still be reading them. */
    public void emptyGradually() throws IOException {
        try (Stream<Path> files =
                Files.find(path, Integer.MAX_VALUE, (file, is) -> is.isRegularFile() && !file.endsWith(LOCK))) {
            for (Path file : files.toList()) GradualShrink.delete(new SystemDisk(), file);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            new SystemDisk().deleteTree(path);
        } finally {
            OWN.remove(path.getFileName());
        }
    }
}
