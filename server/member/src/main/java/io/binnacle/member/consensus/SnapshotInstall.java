package io.binnacle.member.consensus;

import io.binnacle.backend.Backend;
import io.binnacle.base.Check;
import io.binnacle.io.Clock;
import io.binnacle.io.Offload;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.Waker;
import io.binnacle.member.apply.MemberCounts;
import io.binnacle.mvcc.StoreLimits;
import io.binnacle.mvcc.StoredKeys;
import io.binnacle.raft.Message;
import io.binnacle.raft.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a received database over, off the apply thread, since the whole of it is read: the file becomes the database,
 * then all replicated state is read from it. Meanwhile the apply agent, whose part this is, touches neither backend nor
 * state; readers keep what they hold.
 */
final class SnapshotInstall {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstall.class);

    /**
     * What came of it.
     *
     * @param batch the message that asked for it
     * @param replica the state that the database holds, null if it could not be had
     * @param failure why not
     */
    record Result(
            Message batch,
            @Nullable Replica replica,
            @Nullable Exception failure) {}

    private final Backend backend;
    private final DataDirectory directory;
    private final MemberSetup setup;
    private final MemberCounts counts;
    private final Offload offload;
    private final ReadAhead readAhead;
    private final StoreLimits limits;
    private final EarlyReading early;
    private final Clock clock;
    private final Waker waker;
    private volatile boolean underWay;
    private volatile @Nullable Result result;

    SnapshotInstall(
            Backend backend, DataDirectory directory, MemberSetup setup, MemberWorld world, MemberCounts counts) {
        this.counts = counts;
        this.backend = backend;
        this.directory = directory;
        this.setup = setup;
        this.offload = world.offload();
        this.readAhead = world.readAhead();
        this.limits = world.limits().store();
        this.early = new EarlyReading(world);
        this.clock = world.clock();
        this.waker = world.coreWaker();
    }

    /** Whether the backend and the state belong to this at the moment. Any thread. */
    boolean underWay() {
        return underWay;
    }

    /** The database of a snapshot has come, though it is not durable yet and may never be. Any thread. */
    void arrived(long index, Path file) {
        early.begin(index, file);
    }

    /** Entries up to here are applied without a snapshot. */
    void reached(long index) {
        early.reached(index);
    }

    /** Begins to take over the database of a stored snapshot. */
    void begin(Message batch) {
        underWay = true;
        Snapshot snapshot = Check.present(batch.snapshot());
        Path file = directory.receivedDb(snapshot.index());
        LOG.atInfo()
                .addKeyValue("incoming-leader-snapshot-index", snapshot.index())
                .addKeyValue("path", file.toString())
                .log("applying snapshot");
        offload.run(() -> early.take(snapshot.index(), read -> {
            result = take(batch, snapshot, file, read);
            waker.wake();
        }));
    }

    private Result take(Message batch, Snapshot snapshot, Path file, EarlyReading.@Nullable Database read) {
        long began = clock.nanoTime();
        try {
            StoredKeys keys = replace(file, read);
            long reached = backend.appliedIndex();
            if (reached < snapshot.index()) {
                throw new IOException("database file (" + file + " index " + reached
                        + ") does not match with snapshot (index " + snapshot.index() + ")");
            }
            Replica replica = Replica.restore(backend, setup, keys, counts, limits);
            LOG.atInfo()
                    .addKeyValue("incoming-leader-snapshot-index", snapshot.index())
                    .addKeyValue("current-rev", replica.store().revision())
                    .addKeyValue("took", TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - began) / 1000.0 + "s")
                    .log("applied snapshot");
            return new Result(batch, replica, null);
        } catch (IOException | RuntimeException failed) { // the apply agent ends the member with it
            return new Result(batch, null, failed);
        }
    }

    /** Stands the backend on a file; the answer is what the file holds. */
    private StoredKeys replace(Path file, EarlyReading.@Nullable Database read) {
        if (read == null) {
            backend.replace(file);
        } else if (backend.replace(file, read.backend(), read.fileKey())) {
            return read.keys();
        }
        return StoredKeys.read(backend, readAhead, limits);
    }

    /** The outcome once there is one, which ends it; null before. */
    @Nullable
    Result poll() {
        Result done = result;
        if (done == null) return null;
        result = null;
        underWay = false;
        return done;
    }
}
