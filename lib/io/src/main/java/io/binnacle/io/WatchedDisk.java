package io.binnacle.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A disk that lets a watchdog see unfinished writes and syncs. Their age is counted in calls of {@link #poll} rather
 * than by a clock, so a pause of the whole process is not taken for a stall. Thread-safe, but only one thread may call
 * {@link #poll}.
 */
public final class WatchedDisk extends ForwardingDisk {

    /** How many concurrent operations are tracked. Further ones are not, since a stall shows in the tracked ones. */
    private static final int SLOTS = 16;

    private static final int NO_SLOT = -1;

    private final AtomicLong begun = new AtomicLong();
    /** The numbers of the unfinished operations; 0 in a free slot. */
    private final AtomicLongArray slots = new AtomicLongArray(SLOTS);

    private final long[] seen = new long[SLOTS];
    private final int[] looks = new int[SLOTS];

    public WatchedDisk(Disk disk) {
        super(disk);
    }

    /** The age of the oldest unfinished operation, as the number of earlier calls that also saw it. */
    public int poll() {
        int most = 0;
        for (int slot = 0; slot < SLOTS; slot++) {
            long operation = slots.get(slot);
            looks[slot] = operation != 0 && operation == seen[slot] ? looks[slot] + 1 : 0;
            seen[slot] = operation;
            most = Math.max(most, looks[slot]);
        }
        return most;
    }

    /** Records that an operation begins, and returns what to pass to {@link #end}. */
    public int begin() {
        long operation = begun.incrementAndGet();
        for (int slot = 0; slot < SLOTS; slot++) {
            if (slots.compareAndSet(slot, 0, operation)) return slot;
        }
        return NO_SLOT;
    }

    public void end(int slot) {
        if (slot != NO_SLOT) slots.setRelease(slot, 0);
    }

    private interface Operation {
        void run() throws IOException;
    }

    private void watch(Operation operation) throws IOException {
        int slot = begin();
        try {
            operation.run();
        } finally {
            end(slot);
        }
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        DiskFile file = super.open(path, how);
        return how == Open.READ ? file : new Watched(file);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        watch(() -> super.rename(from, to));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        watch(() -> super.syncDirectory(directory));
    }

    private final class Watched extends ForwardingFile {
        private final DiskFile file;

        Watched(DiskFile file) {
            super(file);
            this.file = file;
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            watch(() -> file.write(position, source));
        }

        @Override
        public void zero(long position, int length) throws IOException {
            watch(() -> file.zero(position, length));
        }

        @Override
        public void datasync() throws IOException {
            watch(file::datasync);
        }

        @Override
        public void sync() throws IOException {
            watch(file::sync);
        }
    }
}
