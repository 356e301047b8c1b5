package io.binnacle.sim.fault;

import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The faults currently injected into one disk's operations. */
final class DiskTrouble implements DiskFault.Plan {

    private static final long USUAL_SYNC_NANOS_MAX = 4_000_000L;
    private static final long SLOW_NANOS_MAX = 150_000_000L;
    private static final long LONG_SYNC_NANOS = 10_000_000_000L;
    private static final int AFTER_RENAME_MAX = 10;
    /** How many disk mutations, including those at startup, the next process may make before the power fails. */
    private static final int OPERATIONS_ON_CACHE_MAX = 80;

    private static final int META_BYTES = 2 * 4096;

    private final SplittableRandom random;
    private final long usualSyncNanos;
    private boolean slow;
    /** How long every sync takes while the disk is slow; 0 if it is erratic instead. */
    private long slowSyncNanos;

    private boolean full;
    private boolean syncFails;
    private boolean powerFails;
    private boolean processDies;
    private boolean unreadable;
    private boolean syncHangs;
    /** The number of mutating operations that will succeed before the next failure. */
    private int remaining;
    /** Only the operations after one that matches are counted; null once there was one. */
    private @Nullable Predicate<DiskOperation> cue;
    /** The fault triggered since the last heal, or null. */
    private @Nullable DiskFault struck;

    private boolean struckDatabaseSync;
    /** A received database that turns out not to fit when it is synced, which is no reason for its member to stop. */
    private @Nullable Path tooLarge;

    private @Nullable BitFlip flipped;
    private @Nullable BitFlip unjudged;

    DiskTrouble(SplittableRandom random) {
        this.random = random;
        this.usualSyncNanos = random.nextBoolean() ? 0 : random.nextLong(USUAL_SYNC_NANOS_MAX);
    }

    /** The currently flipped bit, or null. */
    @Nullable
    BitFlip flipped() {
        return flipped;
    }

    void flipped(@Nullable BitFlip now) {
        flipped = now;
        unjudged = now;
    }

    void turnedBack() {
        flipped = null;
    }

    /** The flip to check at the next start; null if no bit was flipped since the last start. */
    @Nullable
    BitFlip unjudged() {
        return unjudged;
    }

    void judged() {
        unjudged = null;
    }

    void slow(boolean now) {
        slow = now;
        slowSyncNanos = random.nextBoolean() ? 0 : random.nextLong(SLOW_NANOS_MAX);
    }

    void full(int after) {
        full = true;
        remaining = after;
    }

    void failSync(int after) {
        syncFails = true;
        remaining = after;
    }

    void failPower(int after) {
        powerFails = true;
        remaining = after;
    }

    void killProcess(int after) {
        processDies = true;
        remaining = after;
    }

    /**
     * Kills the process where the order of disk operations matters most and a blind count rarely lands: soon after a
     * file is renamed, or between the write of a meta page and its sync.
     */
    void killProcessOnCue() {
        if (random.nextInt(3) == 0) {
            cue = DiskTrouble::writesMetaPage;
            killProcess(0);
        } else {
            cue = operation -> operation.kind() == DiskOperation.Kind.RENAME;
            killProcess(random.nextBoolean() ? 0 : random.nextInt(AFTER_RENAME_MAX));
        }
    }

    /**
     * Fails the power under a process that builds on what its predecessor left in the cache. If that was a commit, the
     * power fails while the next one is half written.
     */
    void failPowerOnCache() {
        if (struckDatabaseSync) cue = operation -> writesDatabase(operation) && !writesMetaPage(operation);
        failPower(random.nextInt(struckDatabaseSync ? 3 : OPERATIONS_ON_CACHE_MAX));
    }

    private static boolean writesDatabase(DiskOperation operation) {
        return operation.kind() == DiskOperation.Kind.WRITE && operation.path().endsWith("db");
    }

    private static boolean writesMetaPage(DiskOperation operation) {
        return writesDatabase(operation) && operation.position() < META_BYTES;
    }

    /** Kills the process while it stores or installs the next snapshot that it receives. */
    void killProcessAtSnapshot() {
        DiskOperation.Kind first = random.nextInt(4) == 0 ? DiskOperation.Kind.CREATE : DiskOperation.Kind.RENAME;
        cue = operation -> operation.kind() == first && receives(operation);
        killProcess(random.nextInt(2 * AFTER_RENAME_MAX));
    }

    private static boolean receives(DiskOperation operation) {
        return String.valueOf(operation.path().getFileName()).startsWith("tmp");
    }

    void refuseReads(int after) {
        unreadable = true;
        remaining = after;
    }

    /** Makes the next sync take very long, unless this is cleared first. */
    void hangSync(boolean now) {
        syncHangs = now;
    }

    /** Clears all faults except slowness. */
    void heal() {
        cue = null;
        processDies = false;
        unreadable = false;
        syncHangs = false;
        full = false;
        syncFails = false;
        powerFails = false;
        struck = null;
    }

    /** Whether a fault has been triggered since the last heal. */
    boolean struck() {
        return struck != null;
    }

    /** Whether a fault on this disk since the last heal explains a crash. The error must mention that fault. */
    boolean explains(Throwable why) {
        return switch (struck) {
            case DiskFault.PowerLoss _ -> says(why, "power lost");
            case DiskFault.IoError _ -> says(why, "Input/output error");
            case DiskFault.NoSpace _ -> says(why, "No space left on device");
            case null, default -> false;
        };
    }

    private static boolean says(Throwable why, String text) {
        for (Throwable cause = why; cause != null; cause = cause.getCause()) {
            if (String.valueOf(cause.getMessage()).contains(text)) return true;
        }
        return false;
    }

    /**
     * Whether the machine goes down with the process. If not, the next process sees the cached data, whether or not it
     * reached the disk.
     */
    boolean losesCache() {
        return powerFails;
    }

    @Override
    public @Nullable DiskFault of(DiskOperation operation) {
        DiskFault failure = cue == null ? failure(operation.kind()) : null;
        if (cue != null && cue.test(operation)) cue = null;
        if (failure != null) {
            if (struck == null) {
                struckDatabaseSync = operation.kind() == DiskOperation.Kind.SYNC
                        && operation.path().endsWith("db");
            }
            struck = failure;
            return failure;
        }
        if (operation.kind() == DiskOperation.Kind.CREATE && receives(operation)) {
            tooLarge = random.nextInt(8) == 0 ? operation.path() : null;
        }
        if (operation.kind() == DiskOperation.Kind.SYNC && operation.path().equals(tooLarge))
            return new DiskFault.NoSpace();
        if (syncHangs && operation.kind() == DiskOperation.Kind.SYNC) {
            syncHangs = false;
            return new DiskFault.Delay(LONG_SYNC_NANOS);
        }
        long nanos = delayNanos(operation.kind());
        return nanos > 0 ? new DiskFault.Delay(nanos) : null;
    }

    private long delayNanos(DiskOperation.Kind kind) {
        if (slow && slowSyncNanos == 0) {
            return kind.mutates() && random.nextInt(4) == 0 ? random.nextLong(SLOW_NANOS_MAX) : 0;
        }
        if (kind != DiskOperation.Kind.SYNC) return 0;
        return slow ? slowSyncNanos : usualSyncNanos;
    }

    private @Nullable DiskFault failure(DiskOperation.Kind kind) {
        boolean concerned = (powerFails || processDies)
                ? kind.mutates()
                : unreadable
                        ? kind == DiskOperation.Kind.READ || kind == DiskOperation.Kind.PAGE_READ
                        : syncFails
                                ? kind == DiskOperation.Kind.SYNC
                                : full
                                        && (kind == DiskOperation.Kind.WRITE
                                                || kind == DiskOperation.Kind.ALLOCATE
                                                || kind == DiskOperation.Kind.CREATE);
        if (!concerned || remaining-- > 0) return null;
        // halts everything; data loss is determined later
        if (powerFails || processDies) return new DiskFault.PowerLoss();
        return syncFails || unreadable ? new DiskFault.IoError() : new DiskFault.NoSpace();
    }
}
