package io.binnacle.embedded;

import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A disk that can be held up or refused before each change and each sync. Thread-safe. */
final class FaultyDisk extends ForwardingDisk {

    /** Runs before an operation, and may block or refuse it. */
    @FunctionalInterface
    interface Hook {
        void run() throws IOException;
    }

    private final Hook change;
    private final Hook sync;

    FaultyDisk(Disk disk, Hook change, Hook sync) {
        super(disk);
        this.change = change;
        this.sync = sync;
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        change.run();
        return new FaultyFile(super.open(path, how));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        change.run();
        super.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        change.run();
        super.rename(from, to);
    }

    @Override
    public void link(Path file, Path name) throws IOException {
        change.run();
        super.link(file, name);
    }

    @Override
    public void delete(Path path) throws IOException {
        change.run();
        super.delete(path);
    }

    @Override
    public void deleteTree(Path directory) throws IOException {
        change.run();
        super.deleteTree(directory);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        sync.run();
        super.syncDirectory(directory);
    }

    private final class FaultyFile extends ForwardingFile {
        FaultyFile(DiskFile file) {
            super(file);
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            change.run();
            super.write(position, source);
        }

        @Override
        public void truncate(long length) throws IOException {
            change.run();
            super.truncate(length);
        }

        @Override
        public void allocate(long length) throws IOException {
            change.run();
            super.allocate(length);
        }

        @Override
        public void datasync() throws IOException {
            sync.run();
            super.datasync();
        }

        @Override
        public void sync() throws IOException {
            sync.run();
            super.sync();
        }
    }
}
