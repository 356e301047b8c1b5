package io.binnacle.io;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** A file on Linux: a channel, and a descriptor for etcd's locks, allocation and mappings that outgrow the file. */
record NativeHandle(Path path, int descriptor, FileChannel channel) implements FileHandle {

    private static final int FILE_MODE = 0600;

    static NativeHandle open(Path path, Disk.Open how) throws IOException {
        int flags = switch (how) {
            case READ -> NativeCalls.O_RDONLY;
            case WRITE -> NativeCalls.O_RDWR;
            case CREATE_NEW -> NativeCalls.O_RDWR | NativeCalls.O_CREAT | NativeCalls.O_EXCL;
            case CREATE_OR_OPEN -> NativeCalls.O_RDWR | NativeCalls.O_CREAT;
            case CREATE_OR_TRUNCATE -> NativeCalls.O_RDWR | NativeCalls.O_CREAT | NativeCalls.O_TRUNC;
        };
        int descriptor = NativeCalls.open(path, flags, FILE_MODE);
        try {
            // Opened through the descriptor, so that both refer to the same file whatever happens to its name.
            Path same = Path.of("/proc/self/fd/" + descriptor);
            Set<StandardOpenOption> options = how == Disk.Open.READ
                    ? Set.of(StandardOpenOption.READ)
                    : Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
            return new NativeHandle(path, descriptor, FileChannel.open(same, options));
        } catch (IOException failed) {
            NativeCalls.close(descriptor, path);
            throw SystemDisk.named("open", path, failed);
        }
    }

    @Override
    public boolean allocate(long length) throws IOException {
        return NativeCalls.allocate(descriptor, length, path);
    }

    @Override
    public boolean tryLock(DiskFile.Lock lock) throws IOException {
        return switch (lock) {
            case OFD_EXCLUSIVE -> NativeCalls.tryDescriptionLock(descriptor, path);
            case FLOCK_EXCLUSIVE -> NativeCalls.tryFlock(descriptor, false, path);
            case FLOCK_SHARED -> NativeCalls.tryFlock(descriptor, true, path);
        };
    }

    @Override
    public PageSource map(DiskFile file, long reserveBytes) throws IOException {
        return new MappedPages(file, descriptor, reserveBytes);
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } catch (IOException failed) {
            throw SystemDisk.named("close", path, failed);
        } finally {
            NativeCalls.close(descriptor, path);
        }
    }
}
