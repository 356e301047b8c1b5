package io.binnacle.sim.fault;

import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** What befalls the operations of one disk at present. */
final class DiskTrouble implements DiskFault.Plan {

    private static final long SLOW_NANOS_MAX = 150_000_000L;
    private static final long LONG_SYNC_NANOS = 10_000_000_000L;

    private final SplittableRandom random;
    private boolean slow;
    private boolean full;
    private boolean syncFails;
    private boolean powerFails;
    private boolean processDies;
    private boolean unreadable;
    private boolean syncHangs;
    /** Changing operations that still succeed before the next failure. */
    private int remaining;
    /** What has failed since the last healing; null if nothing has. */
    private @Nullable DiskFault struck;

    private @Nullable BitFlip flipped;
    private @Nullable BitFlip unjudged;

    DiskTrouble(SplittableRandom random) {
        this.random = random;
    }

    /** The bit that is turned at present; null if none is. */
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

    /** What the next start is judged by; null if nothing was turned since the last one. */
    @Nullable
    BitFlip unjudged() {
        return unjudged;
    }

    void judged() {
        unjudged = null;
    }

    void slow(boolean now) {
        slow = now;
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

    void refuseReads(int after) {
        unreadable = true;
        remaining = after;
    }

    /** The next sync takes very long, unless it is taken back before. */
    void hangSync(boolean now) {
        syncHangs = now;
    }

    /** Ends all but slowness. */
    void heal() {
        processDies = false;
        unreadable = false;
        syncHangs = false;
        full = false;
        syncFails = false;
        powerFails = false;
        struck = null;
    }

    /** Whether something has failed since the last healing. */
    boolean struck() {
        return struck != null;
    }

    /**
     * Whether a process ended by what was done to this disk since the last healing: what it ended with must name that.
     */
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
     * Whether the machine goes off with the process; else the next process finds what the cache shows, be it on the
     * disk or not.
     */
    boolean losesCache() {
        return powerFails;
    }

    @Override
    public @Nullable DiskFault of(DiskOperation operation) {
        DiskFault failure = failure(operation.kind());
        if (failure != null) {
            struck = failure;
            return failure;
        }
        if (syncHangs && operation.kind() == DiskOperation.Kind.SYNC) {
            syncHangs = false;
            return new DiskFault.Delay(LONG_SYNC_NANOS);
        }
        boolean waits = slow && operation.kind().mutates() && random.nextInt(4) == 0;
        return waits ? new DiskFault.Delay(random.nextLong(SLOW_NANOS_MAX)) : null;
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
        // nothing runs on; what is lost is decided afterwards
        if (powerFails || processDies) return new DiskFault.PowerLoss();
        return syncFails || unreadable ? new DiskFault.IoError() : new DiskFault.NoSpace();
    }
}
