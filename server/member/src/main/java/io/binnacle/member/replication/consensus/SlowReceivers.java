package io.binnacle.member.replication.consensus;

import io.binnacle.backend.Backend;
import io.binnacle.backend.Checkpoint;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.applyloop.ApplyLoop;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.state.commands.Quota;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the database away from a receiver that does harm by holding it. While a peer or a client receives the database,
 * its pages are pinned: writes cannot reuse them, and a defragmentation cannot move them. The receiver learns of the
 * loss at its next read. Thread-safe, but for {@link #poll}.
 */
public final class SlowReceivers {
    private static final Logger LOG = LoggerFactory.getLogger(SlowReceivers.class);

    /** The pages may exceed the quota by this part of it. etcd stops all writes earlier, and we at a quarter. */
    private static final long EXCESS_PARTS = 16;

    /** Half of the time for which a defragmentation waits for pinned pages. */
    private static final long DEFRAGMENT_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Released pages count as pinned until two more commits, so the next receiver is judged only after this long. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Backend backend;
    private final long quotaBytes;
    private final Clock clock;

    /** Oldest first; bounded by the backend's limit on checkpoints. */
    private final Queue<Pin> pins = new ConcurrentLinkedQueue<>();

    private long settledNanos;

    /** A negative quota is none. */
    public SlowReceivers(Backend backend, long quotaBytes, Clock clock) {
        this.backend = backend;
        this.quotaBytes = quotaBytes;
        this.clock = clock;
        this.settledNanos = clock.nanoTime();
    }

    /**
     * Lends a checkpoint that is ready.
     *
     * @param release closes it
     * @param learner whether the receiver is one. A voter or a backup is worth more than a defragmentation
     */
    public SnapshotSource lend(Checkpoint checkpoint, Runnable release, String receiver, boolean learner) {
        Pin pin = new Pin(checkpoint, release, receiver, learner);
        pins.add(pin);
        return pin;
    }

    /** Whether a learner must wait for its database. */
    boolean learnersWait() {
        return backend.defragmenting();
    }

    /** Runs in each turn of the consensus agent. */
    void poll(ApplyLoop apply) {
        Pin oldest = pins.peek();
        if (oldest == null) return;
        long now = clock.nanoTime();
        if (now - settledNanos >= 0 && isCrowded() && !isFull(apply)) {
            settledNanos = now + SETTLE_NANOS;
            oldest.revoke("the pages that it held would have filled the quota");
        }
        if (!learnersWait()) return;
        for (Pin pin : pins) {
            if (pin.learner && now - pin.beganNanos >= DEFRAGMENT_PATIENCE_NANOS)
                pin.revoke("it held up a defragmentation");
        }
    }

    private boolean isCrowded() {
        long excessMax = quotaBytes / EXCESS_PARTS;
        long taken = backend.sizeInUseBytes();
        return quotaBytes >= 0 && taken - quotaBytes > excessMax && taken - backend.usedBytes() > excessMax;
    }

    /** Whether an alarm stops the writes, and the data alone leaves little room. etcd lets the transfer finish then. */
    private boolean isFull(ApplyLoop apply) {
        return apply.published().alarms().noSpace() && quotaBytes - backend.usedBytes() < Quota.roomBytes(quotaBytes);
    }

    /** Its monitor is never held during a read, which may wait for the disk. The last reader releases the pages. */
    private final class Pin implements SnapshotSource {
        private final Checkpoint checkpoint;
        private final Runnable release;
        private final String receiver;
        private final boolean learner;
        private final long lengthBytes;
        private final long beganNanos = clock.nanoTime();
        private int readers;
        private @Nullable String ended;

        Pin(Checkpoint checkpoint, Runnable release, String receiver, boolean learner) {
            this.checkpoint = checkpoint;
            this.release = release;
            this.receiver = receiver;
            this.learner = learner;
            this.lengthBytes = checkpoint.lengthBytes();
        }

        @Override
        public long length() {
            return lengthBytes;
        }

        @Override
        public void read(long offset, ByteBuffer target) throws IOException {
            synchronized (this) {
                if (ended != null) throw new IOException(ended);
                readers++;
            }
            try {
                checkpoint.copyTo(offset, target);
            } finally {
                leave();
            }
        }

        private synchronized void leave() {
            if (--readers == 0 && ended != null) release.run();
        }

        private synchronized boolean end(String why) {
            if (ended != null) return false;
            ended = why;
            pins.remove(this);
            if (readers == 0) release.run();
            return true;
        }

        void revoke(String why) {
            if (!end("the transfer was too slow: " + why)) return;
            LOG.atWarn()
                    .addKeyValue("receiver", receiver)
                    .addKeyValue("reason", why)
                    .log("gave up sending the database to a slow receiver");
        }

        @Override
        public void close() {
            var unused = end("the transfer has ended");
        }
    }
}
