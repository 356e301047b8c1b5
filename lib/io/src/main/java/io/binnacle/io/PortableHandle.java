package io.binnacle.io;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file on any system, through a channel alone.
 *
 * <p>On Unix, closing any descriptor of a file drops all of the process's locks on it (fcntl(2)). So while one handle
 * holds a lock, the others' channels are not closed but kept idle, and serve those who open the file next.
 */
final class PortableHandle implements FileHandle {

    /** Windows enforces locks on reads and writes, so ours lie far beyond any content. */
    private static final long LOCK_OFFSET = 1L << 62;
    /**
     * The length of the lock region. An exclusive lock covers all of it, while each shared lock takes a different byte,
     * since Java refuses overlapping locks within a JVM.
     */
    private static final long LOCK_BYTES = 1L << 40;

    /** Guards opening, renaming, locking and closing, so that a name keeps its file and {@link #LOCKED} stays exact. */
    static final Object MONITOR = new Object();

    /** The files on which this process holds a lock, by file key. */
    private static final Map<Object, Locked> LOCKED = new HashMap<>();

    private static long sharedLocks;

    private static final class Locked {
        private final List<PortableHandle> idle = new ArrayList<>();
        private int locks;
    }

    private final Path path;
    private final Object key;
    private final FileChannel channel;
    private final boolean writable;
    private @Nullable FileLock lock;
    private volatile boolean closed;

    private PortableHandle(Path path, Object key, FileChannel channel, boolean writable) {
        this.path = path;
        this.key = key;
        this.channel = channel;
        this.writable = writable;
    }

    static PortableHandle open(Path path, Disk.Open how) throws IOException {
        Set<StandardOpenOption> options = switch (how) {
            case READ -> Set.of(READ);
            case WRITE -> Set.of(READ, WRITE);
            case CREATE_NEW -> Set.of(READ, WRITE, CREATE_NEW);
            case CREATE_OR_OPEN -> Set.of(READ, WRITE, CREATE);
            case CREATE_OR_TRUNCATE -> Set.of(READ, WRITE, CREATE, TRUNCATE_EXISTING);
        };
        boolean writable = options.contains(WRITE);
        synchronized (MONITOR) {
            try {
                boolean asItIs = !options.contains(CREATE_NEW) && !options.contains(TRUNCATE_EXISTING);
                PortableHandle idle = asItIs ? takeIdle(key(path), writable) : null;
                if (idle != null) return new PortableHandle(path, idle.key, idle.channel, writable);
                FileChannel channel = FileChannel.open(path, options, FileModes.privateFile(path));
                try {
                    return new PortableHandle(path, key(path), channel, writable);
                } catch (IOException failed) {
                    channel.close();
                    throw failed;
                }
            } catch (IOException failed) {
                throw SystemDisk.named("open", path, failed);
            }
        }
    }

    /**
     * The file's identity. It is a unique object if the file does not exist, and on Windows, where closing one handle
     * leaves the locks of the others alone.
     */
    private static Object key(Path path) throws IOException {
        try {
            Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
            return key == null ? new Object() : key;
        } catch (NoSuchFileException absent) {
            return new Object();
        }
    }

    private static @Nullable PortableHandle takeIdle(Object key, boolean writable) {
        Locked locked = LOCKED.get(key);
        for (int index = 0; locked != null && index < locked.idle.size(); index++) {
            PortableHandle idle = locked.idle.get(index);
            if (idle.writable == writable && idle.channel.isOpen()) return locked.idle.remove(index);
        }
        return null;
    }

    @Override
    public FileChannel channel() throws IOException {
        if (closed) throw new ClosedChannelException();
        return channel;
    }

    @Override
    public boolean allocate(long length) {
        return false;
    }

    @Override
    public boolean tryLock(DiskFile.Lock kind) throws IOException {
        boolean shared = kind == DiskFile.Lock.FLOCK_SHARED;
        if (!shared && !writable) throw new IOException("lock " + path + ": not open for writing");
        synchronized (MONITOR) {
            if (lock != null && lock.isShared() == shared) return true;
            try {
                unlock();
                lock = shared
                        ? channel().tryLock(LOCK_OFFSET + sharedLocks++ % LOCK_BYTES, 1, true)
                        : channel().tryLock(LOCK_OFFSET, LOCK_BYTES, false);
            } catch (OverlappingFileLockException heldInThisJvm) {
                return false;
            } catch (IOException failed) {
                throw SystemDisk.named("lock", path, failed);
            }
            if (lock != null) LOCKED.computeIfAbsent(key, unused -> new Locked()).locks++;
            return lock != null;
        }
    }

    private void unlock() throws IOException {
        FileLock held = lock;
        Locked locked = LOCKED.get(key);
        if (held == null || locked == null) return;
        lock = null;
        if (--locked.locks == 0) LOCKED.remove(key);
        if (held.isValid()) held.release();
        if (locked.locks > 0) return;
        for (PortableHandle idle : locked.idle) idle.channel.close();
    }

    @Override
    public @Nullable PageSource map(DiskFile file, long reserveBytes) {
        return null;
    }

    @Override
    public void close() throws IOException {
        synchronized (MONITOR) {
            closed = true;
            try {
                try {
                    unlock();
                } finally {
                    Locked locked = LOCKED.get(key);
                    if (locked == null) {
                        channel.close();
                    } else {
                        locked.idle.add(this);
                    }
                }
            } catch (IOException failed) {
                throw SystemDisk.named("close", path, failed);
            }
        }
    }
}
