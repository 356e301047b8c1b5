package io.binnacle.member.replication.snapshots;

import io.binnacle.backend.Backend;
import io.binnacle.base.Check;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.config.MemberSetup;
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
 * Installs a received database: swaps in the file, then loads all replicated state from it. Part of the apply agent,
 * but runs off its thread because it reads the whole database. In the meantime the apply agent touches neither the
 * backend nor the state, and readers keep their views.
 *
 * <p>Those views hold the old index. If the new one outgrows the room beside it, the install ends and the member is
 * opened again. The snapshot is durable by then, so the start continues from it, with one index.
 */
public final class SnapshotInstall {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstall.class);

    /**
     * The outcome of an install.
     *
     * @param batch the message that requested it
     * @param replica the state loaded from the database, null on failure
     * @param failure the cause of a failure
     */
    public record Result(
            Message batch,
            @Nullable Replica replica,
            @Nullable Exception failure) {}

    private final Backend backend;
    private final MemberSetup setup;
    private final MemberCounts counts;
    private final DatabaseOrigin origin;
    private final boolean standsIn;
    private final MemberWorld world;
    private final IndexRoom room;
    private final EarlyReading early;
    private final Clock clock;
    private final Waker waker;
    private volatile boolean underWay;
    private volatile @Nullable Result result;

    /** A member that {@code standsIn} installs nothing: it is opened again on the received file. */
    public SnapshotInstall(
            Backend backend,
            MemberSetup setup,
            MemberWorld world,
            MemberCounts counts,
            DatabaseOrigin origin,
            boolean standsIn) {
        this.origin = origin;
        this.standsIn = standsIn;
        this.counts = counts;
        this.backend = backend;
        this.setup = setup;
        this.world = world;
        this.room = new IndexRoom(world.limits().indexBytes());
        this.early = new EarlyReading(world, room);
        this.clock = world.clock();
        this.waker = world.coreWaker();
    }

    /** Whether an install is in progress and owns the backend and the state. Thread-safe. */
    public boolean underWay() {
        return underWay;
    }

    /** Called when a snapshot's database has arrived. It is not durable yet and may never be. Thread-safe. */
    public void arrived(long index, Path file) {
        if (!standsIn && !underWay) early.begin(index, file);
    }

    /** Records that entries up to this index were applied without a snapshot. */
    public void reached(long index) {
        early.reached(index);
    }

    /** Starts installing the database of a stored snapshot. */
    public void begin(Message batch) {
        underWay = true;
        Snapshot snapshot = Check.present(batch.snapshot());
        Path file = DataLayout.received(setup.storage().dataDir(), snapshot.index());
        LOG.atInfo()
                .addKeyValue("incoming-leader-snapshot-index", snapshot.index())
                .addKeyValue("path", file.toString())
                .log("applying snapshot");
        world.offload()
                .run(() -> early.take(snapshot.index(), read -> {
                    result = take(batch, snapshot, file, read);
                    waker.wake();
                }));
    }

    private Result take(Message batch, Snapshot snapshot, Path file, EarlyReading.@Nullable Database read) {
        long began = clock.nanoTime();
        try {
            origin.received();
            StoredKeys keys = replace(file, read);
            long reached = backend.appliedIndex();
            if (reached < snapshot.index()) {
                throw new IOException("database file (" + file + " index " + reached
                        + ") does not match with snapshot (index " + snapshot.index() + ")");
            }
            Replica replica = Replica.restore(backend, setup, keys, counts);
            LOG.atInfo()
                    .addKeyValue("incoming-leader-snapshot-index", snapshot.index())
                    .addKeyValue("current-rev", replica.store().revision())
                    .addKeyValue("took", TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - began) / 1000.0 + "s")
                    .log("applied snapshot");
            return new Result(batch, replica, null);
        } catch (IOException | RuntimeException failed) { // the apply agent rethrows it, closing the member
            return new Result(batch, null, failed);
        }
    }

    /** Switches the backend to the file and returns the file's keys. */
    private StoredKeys replace(Path file, EarlyReading.@Nullable Database read) {
        if (read == null) {
            backend.replace(file);
        } else if (backend.replace(file, read.backend(), read.fileKey())) {
            return read.keys();
        }
        try (IndexRoom.Claim claim = room.claim()) {
            return IndexLoad.read(backend, world, claim);
        }
    }

    /** Where every further index of the member must fit. */
    public IndexRoom room() {
        return room;
    }

    /** Returns the outcome and ends the install, or returns null if it is still running. */
    @Nullable
    public Result poll() {
        Result done = result;
        if (done == null) return null;
        result = null;
        underWay = false;
        return done;
    }
}
