package io.binnacle.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A real file. The threading rules of {@link DiskFile} apply. A thread using the file must not be interrupted, since
 * that closes the channel.
 */
final class SystemFile implements DiskFile {

    /** The JDK copies heap buffers through a per-thread direct buffer; chunking keeps that buffer small. */
    private static final int PIECE_BYTES = 1 << 20;
    /** Where a file cannot be mapped. Small, since many members may share the heap of a test. */
    private static final PageAccess.Positional UNMAPPED = new PageAccess.Positional(4 << 20, 4096);

    private final Path path;
    private final FileHandle handle;
    private final PageAccess pageAccess;
    private final boolean syncs;
    /** This file's page caches, notified of every change. */
    private final List<PositionalPages> caches = new CopyOnWriteArrayList<>();

    private boolean closed;

    SystemFile(Path path, FileHandle handle, PageAccess pageAccess, boolean syncs) {
        this.path = path;
        this.handle = handle;
        this.pageAccess = pageAccess;
        this.syncs = syncs;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public long size() throws IOException {
        try {
            return handle.channel().size();
        } catch (IOException failed) {
            throw SystemDisk.named("size", path, failed);
        }
    }

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        int total = 0;
        int limit = target.limit();
        try {
            while (target.position() < limit) {
                target.limit(Math.min(limit, target.position() + PIECE_BYTES));
                int read = handle.channel().read(target, position + total);
                if (read < 0) break;
                total += read;
            }
        } catch (IOException failed) {
            throw SystemDisk.named("read at " + (position + total), path, failed);
        } finally {
            target.limit(limit);
        }
        return total;
    }

    @Override
    public void write(long position, ByteBuffer source) throws IOException {
        long at = position;
        int limit = source.limit();
        try {
            while (source.position() < limit) {
                source.limit(Math.min(limit, source.position() + PIECE_BYTES));
                at += handle.channel().write(source, at);
            }
        } catch (IOException failed) {
            throw SystemDisk.named("write at " + at, path, failed);
        } finally {
            source.limit(limit);
            for (PositionalPages cache : caches) cache.changed(position, at - position);
        }
    }

    @Override
    public void datasync() throws IOException {
        force(false);
    }

    @Override
    public void sync() throws IOException {
        force(true);
    }

    private void force(boolean metadata) throws IOException {
        try {
            if (syncs) handle.channel().force(metadata);
        } catch (IOException failed) {
            throw SystemDisk.named(metadata ? "fsync" : "fdatasync", path, failed);
        }
    }

    @Override
    public void truncate(long length) throws IOException {
        try {
            long before = handle.channel().size();
            if (length < before) {
                handle.channel().truncate(length);
                for (PositionalPages cache : caches) cache.changed(length, before - length);
            } else if (length > before) {
                extend(before, length);
            }
        } catch (IOException failed) {
            throw SystemDisk.named("truncate to " + length, path, failed);
        }
    }

    /** Channels have no call for extending a file with a hole, so this writes one zero byte at the new end. */
    private void extend(long before, long length) throws IOException {
        handle.channel().write(ByteBuffer.wrap(new byte[1]), length - 1);
        for (PositionalPages cache : caches) cache.changed(before, length - before);
    }

    @Override
    public void allocate(long length) throws IOException {
        long before = size();
        if (!handle.allocate(length) && length > before) truncate(length);
        for (PositionalPages cache : caches) cache.changed(before, Math.max(0, length - before));
    }

    @Override
    public boolean tryLock(Lock lock) throws IOException {
        return handle.tryLock(lock);
    }

    @Override
    public PageSource pages() throws IOException {
        return switch (pageAccess) {
            case PageAccess.Mapped mapped -> {
                PageSource pages = handle.map(this, mapped.reserveBytes());
                yield pages == null ? cached(UNMAPPED) : pages;
            }
            case PageAccess.Positional positional -> cached(positional);
        };
    }

    private PageSource cached(PageAccess.Positional limits) throws IOException {
        PositionalPages pages = new PositionalPages(this, limits, caches::remove);
        caches.add(pages);
        return pages;
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) return;
        closed = true;
        handle.close();
    }
}
