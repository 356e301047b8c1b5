package io.binnacle.backend;

/**
 * An online defragmentation. Live pages are moved towards the front of the file in small write transactions between
 * ordinary commits, then the file is truncated. Reads and applies continue meanwhile. Thread-safe.
 */
public interface DefragmentJob {

    /** The lifecycle states of a job. */
    enum State {
        /** Pages are being moved. */
        RUNNING,
        /** The file cannot shrink any further. */
        DONE,
        /** Stopped by {@link #cancel()}; progress made so far is kept. */
        CANCELLED,
        /** The disk failed, or the backend was closed or replaced. */
        FAILED
    }

    /** The current state. */
    State state();

    /** Logical size of the file in bytes when the job began. */
    long bytesBefore();

    /** Logical size of the file in bytes now, or when the job ended. */
    long bytesAfter();

    /** Pages moved so far. */
    long pagesMoved();

    /** Estimated fraction completed, from 0 to 1. */
    double progress();

    /** Asks the committer to stop the job after its current step. */
    void cancel();

    /**
     * Runs the action once, when the state leaves {@link State#RUNNING}: either immediately or on the committer thread.
     */
    void onSettled(Runnable action);
}
