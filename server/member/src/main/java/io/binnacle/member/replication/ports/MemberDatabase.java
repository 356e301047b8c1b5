package io.binnacle.member.replication.ports;

import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.backend.Backend;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.snapshots.DatabaseOrigin;
import io.binnacle.member.replication.snapshots.IndexRoom;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Quota;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.HashSlice;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Operations on a member's database as a whole: hashes, checkpoints, size and format. Thread-safe. */
public final class MemberDatabase {

    /** The share of the database's checkpoint limit available to clients; the rest is reserved for the member. */
    private static final int CLIENT_CHECKPOINTS_MAX = 32;

    /** Read from the disk in one go, a slice would keep a processor and the disk from the requests for too long. */
    private static final long SLICE_PAUSE_NANOS = 2_000_000;

    private final MemberParts parts;
    private final Path file;
    private final ApplyAccess applying;
    private final Proposals proposals;
    private final long memberId;
    private final Semaphore clientCheckpoints = new Semaphore(CLIENT_CHECKPOINTS_MAX);
    private volatile boolean closed;
    private volatile boolean lackedSpace;

    MemberDatabase(MemberParts parts, Path file, ApplyAccess applying, Proposals proposals, long memberId) {
        this.parts = parts;
        this.file = file;
        this.applying = applying;
        this.proposals = proposals;
        this.memberId = memberId;
    }

    /** The buckets. Use only the thread-safe methods. */
    public Backend backend() {
        return parts.backend();
    }

    /** The keys and their revisions. Use only the thread-safe methods. */
    public MvccStore store() {
        return parts.apply().published().replica().store();
    }

    public DatabaseOrigin origin() {
        return parts.origin();
    }

    /**
     * Acquires the latest state. The caller must release its key-value view.
     *
     * @throws MemberClosed if the apply agent has stopped
     */
    public Published hold() {
        // terminates: a state released before we acquire it has a successor
        while (!closed && !parts.apply().closed()) {
            Published now = parts.apply().published();
            if (now.kv().acquire()) return now;
        }
        throw new MemberClosed();
    }

    private <T extends @Nullable Object> T read(Function<MvccView, T> reading) {
        MvccView view = hold().kv();
        try {
            return reading.apply(view);
        } finally {
            view.release();
        }
    }

    public IndexRoom indexRoom() {
        return parts.install().room();
    }

    public Quota quota() {
        return parts.quota();
    }

    /** Starts shrinking the database as far as possible. The member keeps serving in the meantime. */
    public DefragmentJob defragment() {
        return Defragmentation.begin(parts.backend(), file, parts.clock());
    }

    public boolean defragmenting() {
        return parts.backend().defragmenting();
    }

    /** The storage version in the latest published state. As in etcd, {@code 3.5.0} if none is recorded. */
    public SemVer storageVersion() {
        return read(view -> Objects.requireNonNullElse(StorageVersion.of(view.backend()), new SemVer(3, 5, 0)));
    }

    /**
     * Hashes the keys at a revision, 0 meaning the latest. Scans the whole store, so do not call from an agent or event
     * loop.
     */
    public HashAnswer hash(long revision) {
        return Check.present(hash(revision, () -> true));
    }

    /** Cancellable variant: polls {@code wanted} every few milliseconds and returns null once it is false. */
    public @Nullable HashAnswer hash(long revision, BooleanSupplier wanted) {
        long began = parts.clock().nanoTime();
        try {
            return read(view -> store().hash(view, revision, pausing(wanted)));
        } finally {
            parts.counts().keyHashes.observeNanos(parts.clock().nanoTime() - began);
        }
    }

    /**
     * Like {@link #hash(long, BooleanSupplier)}, but always reads the keys. For a revision that is compacted or in the
     * future, the hash and its revision are 0.
     */
    public HashAnswer.@Nullable Hash rehash(long revision, BooleanSupplier wanted) {
        return read(view -> {
            HashAnswer answer = MvccStore.rehash(view, revision, pausing(wanted));
            return answer instanceof HashAnswer.Refused
                    ? new HashAnswer.Hash(0, 0, view.compactRevision(), view.revision())
                    : (HashAnswer.Hash) answer;
        });
    }

    /** Reads and hashes all keys of a view that the caller holds. */
    public static HashAnswer rehash(MvccView view) {
        return Check.present(MvccStore.rehash(view, 0, pausing(() -> true)));
    }

    /** Hashes a slice of the keys, which may wait for the disk. Null if a compaction must get further first. */
    public @Nullable HashSlice hashSlice(long revision, long from) {
        return read(view -> store().hashSlice(view, revision, from, () -> {
            if (view.backend().isCold()) LockSupport.parkNanos(SLICE_PAUSE_NANOS);
        }));
    }

    private static BooleanSupplier pausing(BooleanSupplier wanted) {
        return () -> {
            Offload.pause();
            return wanted.getAsBoolean();
        };
    }

    /**
     * Takes a database checkpoint for a client and calls back when it has settled; the client must close it. At most
     * {@value #CLIENT_CHECKPOINTS_MAX} can be open at a time, since each pins pages of the file.
     *
     * @return false if too many are open or the queue is full, in which case the callback is not invoked
     */
    public boolean checkpoint(Consumer<ClientCheckpoint> then) {
        if (!clientCheckpoints.tryAcquire()) return false;
        boolean taken = applying.onApply(() -> {
            ClientCheckpoint checkpoint =
                    new ClientCheckpoint(parts.backend().checkpoint(), store().revision(), clientCheckpoints);
            checkpoint.database().onSettled(() -> then.accept(checkpoint));
        });
        if (!taken) clientCheckpoints.release();
        return taken;
    }

    /**
     * Hands a checkpoint that is ready to a receiver who reads it at their own pace. Reads fail once it has done harm
     * by holding the pages. Closing the result closes the checkpoint.
     */
    public SnapshotSource lend(ClientCheckpoint checkpoint, String receiver) {
        return parts.receivers().lend(checkpoint.database(), checkpoint::close, receiver, false);
    }

    /** Whether the member has raised NOSPACE, or started under one. If not, an alarm in its name was raised by hand. */
    public boolean hasLackedSpace() {
        return lackedSpace;
    }

    void caughtUp() {
        if (parts.apply().published().alarms().noSpace()) lackedSpace = true;
    }

    /** Raises this member's NOSPACE alarm, in the name of the caller whose write did not fit. */
    public void raiseNoSpace(Identity who, Consumer<Outcome> then) {
        lackedSpace = true;
        Bytes request = Alarms.request(AlarmAction.ACTIVATE, AlarmType.NOSPACE, memberId);
        proposals.propose(RaftRequest.Kind.ALARM, request, who, then::accept);
    }

    void close() {
        closed = true;
        parts.install().reached(Long.MAX_VALUE);
        parts.backend().close();
    }
}
