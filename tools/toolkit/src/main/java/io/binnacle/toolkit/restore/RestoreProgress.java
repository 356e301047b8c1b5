package io.binnacle.toolkit.restore;

import io.binnacle.base.json.JsonObject;
import java.util.Locale;
import java.util.function.Consumer;

/** How far a restore has come. The restoring thread writes it, and any thread may read it. */
public final class RestoreProgress {
    /** The steps of a restore. */
    public enum Phase {
        WAITING,
        BASE,
        DELTAS,
        WRITING,
        INSTALLING,
        DONE,
        FAILED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Consumer<RestoreProgress> listener;
    private Phase phase = Phase.WAITING;
    private long beganNanos = System.nanoTime();
    private long doneBytes;
    private long totalBytes;
    private long revision;
    private long targetRevision;

    /** Progress that is only polled. */
    public RestoreProgress() {
        this(_ -> {});
    }

    /** The listener is called on the restoring thread after each step, however small. */
    public RestoreProgress(Consumer<RestoreProgress> listener) {
        this.listener = listener;
    }

    public void begin(Phase next, long bytes, long target) {
        synchronized (this) {
            phase = next;
            beganNanos = System.nanoTime();
            doneBytes = 0;
            totalBytes = bytes;
            targetRevision = target;
        }
        listener.accept(this);
    }

    public void add(long bytes) {
        synchronized (this) {
            doneBytes = Math.min(totalBytes, doneBytes + bytes);
        }
        listener.accept(this);
    }

    synchronized void reached(long replayed) {
        revision = replayed;
    }

    public synchronized Phase phase() {
        return phase;
    }

    /** The bytes that the current phase has dealt with. */
    public synchronized long doneBytes() {
        return doneBytes;
    }

    /** The bytes that the current phase has to deal with. */
    public synchronized long totalBytes() {
        return totalBytes;
    }

    /** One line of JSON. Bytes, rate and remaining time are those of the current phase. */
    public synchronized String json() {
        long rate = (long) (doneBytes * 1e9 / Math.max(1, System.nanoTime() - beganNanos));
        JsonObject json = new JsonObject()
                .put("phase", phase.word())
                .put("doneBytes", doneBytes)
                .put("totalBytes", totalBytes)
                .put("revision", revision)
                .put("targetRevision", targetRevision)
                .put("bytesPerSecond", rate);
        if (rate > 0) json.put("secondsLeft", Math.ceilDiv(totalBytes - doneBytes, rate));
        return json.toString();
    }
}
