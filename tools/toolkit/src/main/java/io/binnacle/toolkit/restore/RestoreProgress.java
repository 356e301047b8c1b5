package io.binnacle.toolkit.restore;

import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.LongWork;
import io.binnacle.base.text.ReportText;
import java.util.function.Consumer;

/** How far a restore has come. The restoring thread writes it, and any thread may read it. */
public final class RestoreProgress {
    /** The steps of a restore. */
    public enum Phase {
        WAITING(""),
        BASE("reading the full snapshot"),
        DELTAS("replaying the changes"),
        WRITING("writing the database"),
        INSTALLING("copying the database for the other members"),
        DONE(""),
        FAILED("");

        /** What the log says of a phase that counts bytes. */
        private final String doing;

        Phase(String doing) {
            this.doing = doing;
        }
    }

    private final Consumer<RestoreProgress> listener;
    private final Consumer<String> notes;
    private final LongWork work;
    private Phase phase = Phase.WAITING;
    private long beganNanos = System.nanoTime();
    private long doneBytes;
    private long totalBytes;
    private long revision;
    private long targetRevision;

    /** The listener is called on the restoring thread after each step, however small. */
    public RestoreProgress(Consumer<RestoreProgress> listener) {
        this(listener, _ -> {});
    }

    /** {@code notes} gets a line for the log now and then while a step takes long. */
    public RestoreProgress(Consumer<RestoreProgress> listener, Consumer<String> notes) {
        this.listener = listener;
        this.notes = notes;
        work = new LongWork(System::nanoTime, text -> notes.accept("still " + phase().doing + ": " + text));
    }

    /** Progress that is polled, and logged while a step takes long. */
    public static RestoreProgress logged(Consumer<String> notes) {
        return new RestoreProgress(_ -> {}, notes);
    }

    void note(String line) {
        notes.accept(line);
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
        work.reached(doneBytes(), totalBytes());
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
                .put("phase", ReportText.of(phase))
                .put("doneBytes", doneBytes)
                .put("totalBytes", totalBytes)
                .put("revision", revision)
                .put("targetRevision", targetRevision)
                .put("bytesPerSecond", rate);
        if (rate > 0) json.put("secondsLeft", Math.ceilDiv(totalBytes - doneBytes, rate));
        return json.toString();
    }
}
