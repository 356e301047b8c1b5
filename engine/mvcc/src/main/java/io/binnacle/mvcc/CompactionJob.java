package io.binnacle.mvcc;

import java.util.ArrayList;
import java.util.List;

/**
 * Deletes the records that a compaction made unreachable. The job finishes on the apply thread once the last deletion
 * and the completion marker are in the backend's buffer. A caller waiting for the space to be freed must then have the
 * backend commit.
 *
 * <p>Apply thread only, except {@link #revision()} and {@link #reached()}.
 */
public final class CompactionJob {

    /** The maximum number of actions waiting on one job. */
    private static final int WAITING_MAX = 10_000;

    private final long revision;
    private final long previousRevision;
    private final boolean hashed;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean finished;
    private volatile long reached;

    /** {@code hashed}: whether it takes a hash, which is meaningful only if the previous compaction has finished. */
    CompactionJob(long revision, long previousRevision, boolean hashed) {
        this.revision = revision;
        this.previousRevision = previousRevision;
        this.hashed = hashed;
    }

    /** The compact revision. */
    public long revision() {
        return revision;
    }

    /** The revision up to which the records have been looked at. */
    public long reached() {
        return reached;
    }

    void reached(long main) {
        reached = main;
    }

    long previousRevision() {
        return previousRevision;
    }

    boolean hashed() {
        return hashed;
    }

    public boolean finished() {
        return finished;
    }

    /**
     * Runs the action on the apply thread when the job finishes, or immediately if it already has. The action must not
     * block.
     *
     * @return false if there are too many waiters, in which case the action will not run
     */
    public boolean onFinished(Runnable action) {
        if (finished) {
            action.run();
            return true;
        }
        return waiting.size() < WAITING_MAX && waiting.add(action);
    }

    /** Merges this job into a later one, which takes over its work and its waiters. */
    void joins(CompactionJob later) {
        later.waiting.addAll(waiting);
        waiting.clear();
        later.waiting.add(() -> finished = true);
    }

    void finish() {
        finished = true;
        for (Runnable action : waiting) action.run();
        waiting.clear();
    }
}
