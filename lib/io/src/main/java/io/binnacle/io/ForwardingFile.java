package io.binnacle.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Passes every call to another file, so that a wrapper overrides only what it changes. */
public abstract class ForwardingFile implements DiskFile {

    private final DiskFile file;

    protected ForwardingFile(DiskFile file) {
        this.file = file;
    }

    @Override
    public Path path() {
        return file.path();
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        return file.read(position, target);
    }

    @Override
    public void write(long position, ByteBuffer source) throws IOException {
        file.write(position, source);
    }

    @Override
    public void datasync() throws IOException {
        file.datasync();
    }

    @Override
    public void sync() throws IOException {
        file.sync();
    }

    @Override
    public void truncate(long length) throws IOException {
        file.truncate(length);
    }

    @Override
    public void allocate(long length) throws IOException {
        file.allocate(length);
    }

    @Override
    public boolean tryLock(Lock lock) throws IOException {
        return file.tryLock(lock);
    }

    @Override
    public PageSource pages() throws IOException {
        return file.pages();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
