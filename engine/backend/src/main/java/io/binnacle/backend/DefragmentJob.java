package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.bolt.PackResult;
import io.binnacle.io.Clock;
import io.binnacle.io.GradualShrink;

/**
 * An online defragmentation. Live pages are moved towards the front of the file in small write transactions between
 * ordinary commits, then the file is truncated. Reads and applies continue meanwhile. Pages pinned by older views
 * cannot be reused, so the job waits a limited time for such views to be released. Steps run on the committer;
 * everything else is thread-safe.
 */
public final class DefragmentJob {

    /** The lifecycle states of a job. */
    public enum State {
        /** Pages are being moved. */
        RUNNING,
        /** The file cannot shrink any further. */
        DONE,
        /** The disk failed, or the backend was closed or replaced. */
        FAILED
    }

    private static final double PACK_FILL_PERCENT = 0.9; // as in etcd's copying defragmentation
    private static final int LOOKS_PER_STEP = 16;
    private static final long GROWTH_BYTES = 1 << 20;
    /**
     * Views pin the latest transaction, so freed pages become reusable only two transactions later and some steps show
     * no immediate gain.
     */
    private static final int IDLE_STEPS = 8;
    /**
     * The idle steps outlast a view that is this many commits behind. Some view nearly always is, since the member
     * renews its own only after each step.
     */
    static final int HARMLESS_LAG = 3;

    private static final long RETRY_NANOS = 50_000_000L;
    /** Each new try to move pages commits the idle steps, which grow the file under an older view. So they back off. */
    private static final long MOVE_RETRY_NANOS_MAX = 1_000_000_000L;
    /** How long to wait for older views while no page can be moved. */
    private static final long STALL_NANOS = 10_000_000_000L;

    private final BackendConfig config;
    private final Clock clock;
    private final BackendCounts counts;
    private final long beganNanos;
    private final SettleAction action = new SettleAction();
    private volatile State state = State.RUNNING;
    private volatile long bytesBefore;
    private volatile long bytesNow;
    private volatile long nextStepNanos = Long.MIN_VALUE;
    private long movedAtNanos;
    private Phase phase = Phase.PACK;
    private int idleSteps;
    /** Whether an older view may be why those steps gained nothing. */
    private boolean heldBack;

    private long shortest = Long.MAX_VALUE;
    private int packBucket;
    private Bytes packFrom = Bytes.EMPTY;

    private enum Phase {
        PACK,
        MOVE,
        SETTLE,
        CUT,
        ENDED
    }

    DefragmentJob(BackendConfig config, Clock clock, BackendCounts counts) {
        this.config = config;
        this.clock = clock;
        this.counts = counts;
        this.beganNanos = clock.nanoTime();
        this.movedAtNanos = beganNanos;
    }

    void begin(long sizeBytes) {
        bytesBefore = sizeBytes;
        bytesNow = sizeBytes;
    }

    public State state() {
        return state;
    }

    /** Logical size of the file in bytes when the job began. */
    public long bytesBefore() {
        return bytesBefore;
    }

    /** Logical size of the file in bytes now, or when the job ended. */
    public long bytesAfter() {
        return bytesNow;
    }

    /** Runs the action once, when the job ends: either immediately or on the committer thread. */
    public void onSettled(Runnable next) {
        action.add(next);
    }

    /** The monotonic time at which the next step is due. */
    long nextStepNanos() {
        return nextStepNanos;
    }

    /** Postpones the next step by at least this long. Committer only. */
    void rest(long nanos) {
        long due = Math.max(nextStepNanos, clock.nanoTime() + nanos);
        nextStepNanos = due;
    }

    void end(State how) {
        if (state != State.RUNNING) return;
        state = how;
        if (how == State.DONE) counts.defragmentations().observeNanos(clock.nanoTime() - beganNanos);
        action.settle();
    }

    /**
     * Runs one step. The caller must have claimed the file.
     *
     * @return whether a transaction was committed
     */
    boolean step(BoltFile file) {
        long now = clock.nanoTime();
        boolean committed = switch (phase) {
            case PACK -> pack(file, now);
            case MOVE -> move(file, now);
            case SETTLE -> settle(file);
            case CUT -> cut(file);
            case ENDED -> false;
        };
        bytesNow = file.sizeBytes();
        if (phase == Phase.ENDED) end(State.DONE);
        return committed;
    }

    /**
     * Merges half-empty leaves, bucket by bucket, examining a bounded number of pages. Pauses while older views make
     * that grow the file.
     */
    private boolean pack(BoltFile file, long now) {
        boolean grown = file.sizeBytes() > bytesBefore + bytesBefore / 32 + GROWTH_BYTES;
        if (grown && file.readerLag() > HARMLESS_LAG) {
            if (!waitForViews(now, RETRY_NANOS)) phase = Phase.MOVE;
            return false;
        }
        movedAtNanos = now;
        nextStepNanos = Long.MIN_VALUE;
        boolean committed = false;
        try (BoltWriter writer = file.begin()) {
            for (int look = 0; look < LOOKS_PER_STEP && !committed; look++) {
                Bytes bucket = Bucket.byName().get(packBucket).bucketName();
                writer.fillPercent(bucket, PACK_FILL_PERCENT);
                PackResult result = writer.pack(
                        bucket, packFrom, Math.ceilDiv(config.sizes().defragmentPages(), 4));
                if (result.pagesSaved() > 0) {
                    writer.commit();
                    committed = true;
                }
                packFrom = result.next() == null ? Bytes.EMPTY : result.next();
                if (result.next() == null && ++packBucket == Bucket.COUNT) {
                    phase = Phase.MOVE;
                    break;
                }
            }
        }
        return committed;
    }

    /** Postpones the next step, or returns false if older views have stalled the phase for too long. */
    private boolean waitForViews(long now, long nanos) {
        long leftNanos = STALL_NANOS - (now - movedAtNanos);
        if (leftNanos <= 0) return false;
        nextStepNanos = now + Math.min(nanos, leftNanos);
        return true;
    }

    /** Moves some pages towards the front. The phase ends after several consecutive steps fail to shrink the file. */
    private boolean move(BoltFile file, long now) {
        if (file.sizeBytes() < shortest) {
            shortest = file.sizeBytes();
            idleSteps = 0;
            heldBack = false;
            movedAtNanos = now;
        } else if (++idleSteps > IDLE_STEPS) {
            long retryNanos = Math.clamp(now - movedAtNanos, RETRY_NANOS, MOVE_RETRY_NANOS_MAX);
            if (!heldBack || !waitForViews(now, retryNanos)) phase = Phase.SETTLE;
            idleSteps = 0;
            heldBack = false;
            return false;
        }
        heldBack |= file.readerLag() > HARMLESS_LAG;
        nextStepNanos = Long.MIN_VALUE;
        try (BoltWriter writer = file.begin()) {
            if (writer.relocate(config.sizes().defragmentPages()) > 0) {
                writer.commit();
                return true;
            }
        }
        return touch(file);
    }

    /** Commits once more so that both meta pages record the new end of the file. */
    private boolean settle(BoltFile file) {
        phase = Phase.CUT;
        return touch(file);
    }

    /**
     * Commits a no-op transaction by rewriting the consistent index. If no index is stored yet, no transaction is
     * needed.
     */
    private static boolean touch(BoltFile file) {
        Bytes meta = Bucket.META.bucketName();
        try (BoltWriter writer = file.begin()) {
            Bytes index = writer.get(meta, MetaKeys.CONSISTENT_INDEX);
            if (index == null) return false;
            writer.put(meta, MetaKeys.CONSISTENT_INDEX, index);
            writer.commit();
            return true;
        }
    }

    /** Returns the space past the logical end to the file system, except for any that an older view still uses. */
    private boolean cut(BoltFile file) {
        if (file.shrink(GradualShrink.STEP_BYTES) < GradualShrink.STEP_BYTES) phase = Phase.ENDED;
        return false;
    }
}
