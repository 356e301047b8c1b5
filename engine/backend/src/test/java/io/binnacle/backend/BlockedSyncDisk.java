package io.binnacle.backend;

import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.ForwardingFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

/** A disk that can be made to block every {@code fdatasync} of a file until it is unblocked. */
final class BlockedSyncDisk extends ForwardingDisk {

    private final Semaphore syncs = new Semaphore(1);
    private final Semaphore begun = new Semaphore(0);

    BlockedSyncDisk(Disk disk) {
        super(disk);
    }

    void block() throws InterruptedException {
        syncs.acquire();
        begun.drainPermits();
    }

    void awaitSync() throws InterruptedException {
        begun.acquire();
    }

    void unblock() {
        syncs.release();
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        return new Blocked(super.open(path, how));
    }

    private final class Blocked extends ForwardingFile {

        Blocked(DiskFile file) {
            super(file);
        }

        @Override
        public void datasync() throws IOException {
            begun.release();
            try {
                syncs.acquire();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw (InterruptedIOException) new InterruptedIOException("sync of " + path()).initCause(e);
            }
            syncs.release();
            super.datasync();
        }
    }
}
