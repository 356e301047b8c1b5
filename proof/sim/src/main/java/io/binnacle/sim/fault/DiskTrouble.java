package io.binnacle.sim.fault;

import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.io.sim.DiskOperation.Kind;
import io.binnacle.io.sim.SimDisk;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
    private static final Set<Kind> TAKE_SPACE = EnumSet.of(Kind.WRITE, Kind.ALLOCATE, Kind.CREATE);

    /** What a disk is set to do. Of two that are armed, the later constant prevails. */
    enum Failure {
        NONE,
        FULL,
        SYNC,
        READ,
        PROCESS,
        POWER
    }

    private final SplittableRandom random;
    private final BooleanSupplier calm;
    private final long usualSyncNanos;
    private boolean slow;
    /** How long every sync takes while the disk is slow; 0 if it is erratic instead. */
    private long slowSyncNanos;

    private Failure armed = Failure.NONE;
    private boolean syncHangs;
    /** The number of mutating operations that will succeed before the next failure. */
    private int remaining;
    /** The operations that count, and that may fail. */
    private Predicate<DiskOperation> counted = _ -> true;
    /** Only the operations after one that matches are counted; null once there was one. */
    private @Nullable Predicate<DiskOperation> trigger;
    /** The fault triggered since the last heal, or null. */
    private @Nullable DiskFault struck;

    /** The operation that the first such fault struck. */
    private @Nullable DiskOperation first;

    /** A received database that turns out not to fit when it is synced, which is no reason for its member to stop. */
    private @Nullable Path tooLarge;

    private @Nullable BitFlip flipped;
    private @Nullable BitFlip unjudged;

    /** While {@code calm}, every received database fits, since the members must then recover within a bound. */
    DiskTrouble(SplittableRandom random, BooleanSupplier calm) {
        this.random = random;
        this.calm = calm;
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

    /** Checks the log that a process has opened, if a bit was flipped since the last start. */
    void judgeFlip(SimDisk disk) {
        if (unjudged != null) unjudged.judge(disk);
        unjudged = null;
    }

    void slow(boolean now) {
        slow = now;
        slowSyncNanos = random.nextBoolean() ? 0 : random.nextLong(SLOW_NANOS_MAX);
    }

    /** Lets so many operations of its kind succeed before the failure. */
    void arm(Failure failure, int after) {
        if (failure.compareTo(armed) > 0) armed = failure;
        remaining = after;
        counted = _ -> true;
    }

    /**
     * Kills the process where the order of disk operations matters most and a blind count rarely lands: soon after a
     * file is renamed, or between the write of a meta page and its sync.
     */
    void killProcessOnTrigger() {
        if (random.nextInt(3) == 0) {
            trigger = DiskTrouble::writesMetaPage;
            arm(Failure.PROCESS, 0);
        } else {
            trigger = operation -> operation.kind() == Kind.RENAME;
            arm(Failure.PROCESS, random.nextBoolean() ? 0 : random.nextInt(AFTER_RENAME_MAX));
        }
    }

    /**
     * Fails the power under a process that builds on what its predecessor left in the cache. If that was a commit, the
     * power fails while the next one is half written. For another file, it often fails just before that file
     * is synced at last.
     */
    void failPowerOnCache() {
        Path unsynced = first != null && first.kind() == Kind.SYNC ? first.path() : null;
        if (unsynced != null && unsynced.endsWith("db")) {
            trigger = operation -> writesDatabase(operation) && !writesMetaPage(operation);
            arm(Failure.POWER, random.nextInt(3));
        } else if (unsynced != null && random.nextBoolean()) {
            arm(Failure.POWER, 0);
            counted = operation ->
                    operation.kind() == Kind.SYNC && operation.path().equals(unsynced);
        } else {
            arm(Failure.POWER, random.nextInt(OPERATIONS_ON_CACHE_MAX));
        }
    }

    private static boolean writesDatabase(DiskOperation operation) {
        return operation.kind() == Kind.WRITE && operation.path().endsWith("db");
    }

    private static boolean writesMetaPage(DiskOperation operation) {
        return writesDatabase(operation) && operation.position() < META_BYTES;
    }

    /** Kills the process while it stores or installs the next snapshot that it receives. */
    void killProcessAtSnapshot() {
        Kind start = random.nextInt(4) == 0 ? Kind.CREATE : Kind.RENAME;
        trigger = operation -> operation.kind() == start && receives(operation);
        boolean atSync = random.nextBoolean(); // which leaves a write in the cache alone
        arm(Failure.PROCESS, random.nextInt(atSync ? 4 : 2 * AFTER_RENAME_MAX));
        if (atSync) counted = operation -> operation.kind() == Kind.SYNC;
    }

    private static boolean receives(DiskOperation operation) {
        return String.valueOf(operation.path().getFileName()).startsWith("tmp");
    }

    /** Makes the next sync take very long, unless this is cleared first. */
    void hangSync(boolean now) {
        syncHangs = now;
    }

    /** Clears all faults except slowness. */
    void heal() {
        disarm();
        struck = null;
    }

    /** Like {@link #heal}, but a fault that has struck may still end the process. */
    void disarm() {
        trigger = null;
        armed = Failure.NONE;
        syncHangs = false;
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
            if (Stream.of(cause.getSuppressed()).anyMatch(later -> says(later, text))) return true;
        }
        return false;
    }

    /**
     * Whether the machine goes down with the process. If not, the next process sees the cached data, whether or not it
     * reached the disk.
     */
    boolean losesCache() {
        return armed == Failure.POWER;
    }

    @Override
    public @Nullable DiskFault of(DiskOperation operation) {
        DiskFault failure = trigger == null && counted.test(operation) ? failure(operation.kind()) : null;
        if (trigger != null && trigger.test(operation)) trigger = null;
        if (failure != null) {
            if (struck == null) first = operation;
            struck = failure;
            return failure;
        }
        if (operation.kind() == Kind.CREATE && receives(operation)) {
            tooLarge = random.nextInt(8) == 0 && !calm.getAsBoolean() ? operation.path() : null;
        }
        if (operation.kind() == Kind.SYNC && operation.path().equals(tooLarge)) return new DiskFault.NoSpace();
        if (syncHangs && operation.kind() == Kind.SYNC) {
            syncHangs = false;
            return new DiskFault.Delay(LONG_SYNC_NANOS);
        }
        long nanos = delayNanos(operation.kind());
        return nanos > 0 ? new DiskFault.Delay(nanos) : null;
    }

    private long delayNanos(Kind kind) {
        if (slow && slowSyncNanos == 0) {
            return kind.mutates() && random.nextInt(4) == 0 ? random.nextLong(SLOW_NANOS_MAX) : 0;
        }
        if (kind != Kind.SYNC) return 0;
        return slow ? slowSyncNanos : usualSyncNanos;
    }

    private @Nullable DiskFault failure(Kind kind) {
        DiskFault fault = switch (armed) {
            case NONE -> null;
            case FULL -> TAKE_SPACE.contains(kind) ? new DiskFault.NoSpace() : null;
            case SYNC -> kind == Kind.SYNC ? new DiskFault.IoError() : null;
            case READ -> kind == Kind.READ || kind == Kind.PAGE_READ ? new DiskFault.IoError() : null;
            // halts everything; data loss is determined later
            case PROCESS, POWER -> kind.mutates() ? new DiskFault.PowerLoss() : null;
        };
        return fault == null || remaining-- > 0 ? null : fault;
    }
}
