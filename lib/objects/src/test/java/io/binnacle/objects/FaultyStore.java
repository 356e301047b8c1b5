package io.binnacle.objects;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes a store fail on demand. One fault is active at a time. Thread-safe. */
public final class FaultyStore extends ForwardingStore {
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);

    /** What goes wrong. */
    public enum Fault {
        /** Every call fails. */
        AWAY,
        /** Every call blocks until the store is healed. */
        SLOW,
        /** Creating fails at the first bytes. */
        FULL,
        /** Creating and deleting are denied. */
        READ_ONLY,
        /** Creating fails within the first write, and reading halfway through the object. */
        CUT,
        /** Creating and deleting take effect and then fail. */
        RESPONSE_LOST
    }

    private @Nullable Fault fault;
    private Predicate<String> names = unused -> true;
    private int remaining;
    private int hits;

    /** Takes ownership of the store. */
    public FaultyStore(ObjectStore store) {
        super(store);
    }

    /** Applies the fault until the store is healed. */
    public void inject(Fault fault) {
        inject(fault, unused -> true, Integer.MAX_VALUE);
    }

    /** Applies the fault to the next calls that it can affect and whose object or folder matches. */
    public synchronized void inject(Fault fault, Predicate<String> names, int times) {
        this.fault = fault;
        this.names = names;
        remaining = times;
        notifyAll();
    }

    /** Ends the fault and releases blocked calls. */
    public synchronized void heal() {
        fault = null;
        notifyAll();
    }

    /** How many calls have met a fault. */
    public synchronized int hits() {
        return hits;
    }

    /** Waits until that many calls have met a fault. */
    public void awaitHits(int count) throws InterruptedException {
        await(() -> hits >= count, "too few calls met the fault");
    }

    private synchronized void await(Supplier<Boolean> condition, String otherwise) throws InterruptedException {
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        while (!condition.get()) {
            long leftNanos = deadline - System.nanoTime();
            if (leftNanos <= 0) throw new AssertionError(otherwise);
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
    }

    private synchronized boolean meets(Fault candidate, String name) {
        if (fault != candidate || remaining == 0 || !names.test(name)) return false;
        remaining--;
        hits++;
        notifyAll();
        return true;
    }

    private void reach(String name) throws IOException {
        try {
            if (meets(Fault.SLOW, name)) await(() -> fault != Fault.SLOW, "the store was never healed");
        } catch (InterruptedException e) {
            throw Pause.interrupted();
        }
        if (meets(Fault.AWAY, name)) throw new IOException(name + ": connection refused");
    }

    private void reachToChange(String name) throws IOException {
        reach(name);
        if (meets(Fault.READ_ONLY, name)) throw new AccessDeniedException(name, null, "permission denied");
    }

    private boolean respond(String name, boolean result) throws IOException {
        if (meets(Fault.RESPONSE_LOST, name)) throw new IOException(name + ": no response");
        return result;
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        reachToChange(name);
        if (meets(Fault.FULL, name)) return super.create(name, failing(content, name + ": no space left on device"));
        if (meets(Fault.CUT, name)) return super.create(name, failing(content, name + ": connection reset"));
        return respond(name, super.create(name, content));
    }

    private static Content failing(Content content, String message) {
        return out -> {
            content.writeTo(new BulkOutput() {
                @Override
                protected int writeSome(byte[] bytes, int offset, int length) throws IOException {
                    out.write(bytes, offset, length / 2);
                    throw new IOException(message);
                }
            });
            throw new IOException(message);
        };
    }

    @Override
    public InputStream read(String name, long offset) throws IOException {
        reach(name);
        if (!meets(Fault.CUT, name)) return super.read(name, offset);
        try (InputStream whole = super.read(name, offset)) {
            byte[] bytes = whole.readAllBytes();
            return new SequenceInputStream(new ByteArrayInputStream(bytes, 0, bytes.length / 2), new BulkInput() {
                @Override
                protected int readSome(byte[] into, int at, int length) throws IOException {
                    throw new IOException(name + ": connection reset");
                }
            });
        }
    }

    @Override
    public List<StoredObject> list(String folder, String after) throws IOException {
        reach(folder);
        return super.list(folder, after);
    }

    @Override
    public boolean delete(String name) throws IOException {
        reachToChange(name);
        return respond(name, super.delete(name));
    }
}
