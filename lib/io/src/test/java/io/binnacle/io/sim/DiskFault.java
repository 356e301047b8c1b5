package io.binnacle.io.sim;

import org.jspecify.annotations.Nullable;

/** A fault that can be injected into a {@link SimDisk} operation. */
public sealed interface DiskFault {

    /** Chooses the fault for each operation before it runs. */
    @FunctionalInterface
    interface Plan {
        /** The fault to inject into this operation, or null to let it succeed. */
        @Nullable
        DiskFault of(DiskOperation operation);
    }

    /**
     * The operation fails with EIO. As on Linux, a failed sync persists a random part of the unsynced data and marks
     * the rest clean, so a later sync succeeds without writing it.
     */
    record IoError() implements DiskFault {}

    /** The operation fails with ENOSPC and has no effect. */
    record NoSpace() implements DiskFault {}

    /** A write stops after a number of bytes and fails with ENOSPC; other operations fail without effect. */
    record ShortWrite(long bytes) implements DiskFault {}

    /**
     * The machine loses power during this operation. A write may or may not survive, and a sync is not acknowledged.
     */
    record PowerLoss() implements DiskFault {}

    /** The operation succeeds after a delay, which is reported to the disk's delay listener. */
    record Delay(long nanos) implements DiskFault {}
}
