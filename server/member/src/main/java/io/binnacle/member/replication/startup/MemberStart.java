package io.binnacle.member.replication.startup;

import io.binnacle.api.etcdserverpb.Metadata;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.backend.Backend;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.bolt.BoltException;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.DataPart;
import io.binnacle.io.Disk;
import io.binnacle.member.replication.assembly.MemberAssembly;
import io.binnacle.member.replication.consensus.MessageFilter;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.StorageVersion;
import io.binnacle.member.replication.raftlog.ChangeCommits;
import io.binnacle.member.replication.raftlog.OpenLog;
import io.binnacle.member.replication.snapshots.IndexLoad;
import io.binnacle.member.replication.snapshots.IndexRoom;
import io.binnacle.member.replication.snapshots.Replica;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.replication.world.MemberThread;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.health.DatabaseMark;
import io.binnacle.mvcc.StoredKeys;
import io.binnacle.wal.Wal;
import io.binnacle.wal.WalConfig;
import io.binnacle.wal.WalContents;
import io.binnacle.wal.WalException;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores a member from its directory, or creates one in an empty directory. Opens the database and reads its keys,
 * opens the log, loads the rest of the state, and finally creates the core.
 */
public final class MemberStart {

    private static final Logger LOG = LoggerFactory.getLogger(MemberStart.class);

    /** etcd's words for a database that is missing, or older than the log's snapshot. */
    static final String DATABASE_BEHIND = "failed to find database snapshot file (snap: snapshot file doesn't exist)";

    private static final WalSnapshot NO_SNAPSHOT = new WalSnapshot(0, 0, null);

    private final MemberSetup setup;
    private final MemberWorld world;
    private final MemberListener listener;
    private final Supplier<MessageFilter.Policy> policy;
    private final Disk disk;
    private final Clock clock;
    private final DataDirectory directory;
    private final Losses losses;
    private @Nullable NewIdentity granted;
    private @Nullable Wal wal;

    /** For a member that nobody listens to, and that trusts its peers. */
    public MemberStart(MemberSetup setup, MemberWorld world) {
        this(setup, world, MemberListener.NONE, () -> MessageFilter.TRUSTING);
    }

    /** Takes the member's configuration and environment. {@code policy} is not asked before {@link #start} returns. */
    public MemberStart(
            MemberSetup setup, MemberWorld world, MemberListener listener, Supplier<MessageFilter.Policy> policy) {
        this.setup = setup;
        this.world = world;
        this.listener = listener;
        this.policy = policy;
        this.disk = world.disk();
        this.clock = world.clock();
        this.directory =
                new DataDirectory(disk, setup.storage().dataDir(), setup.log().walDir());
        this.losses = new Losses(setup);
    }

    /** Lets a member without a log take the place that a rejoin has got for it, whatever its flags say. */
    MemberStart at(@Nullable NewIdentity place) {
        granted = place;
        return this;
    }

    /**
     * Creates the member without starting its agents.
     *
     * @throws StartError if the configuration or the directory prevents startup
     * @throws IOException on a disk error
     */
    public LocalMember start() throws StartError, IOException {
        checkNoRecovery();
        boolean hasLog = directory.hasLog();
        boolean hadDatabase = disk.exists(directory.db());
        if (granted == null && !(hasLog && hadDatabase)) resumeRejoin(false);
        if (granted == null && !hasLog && setup.cluster().pod() != null) raiseWithoutLog(hadDatabase);
        NewIdentity decision =
                hasLog ? null : granted != null ? granted : bootstrap().decide(); // before anything is written
        directory.prepare();
        // its lock guards the directory; take it before touching any other file
        Backend backend = openDatabase(directory.db());
        boolean done = false;
        try {
            directory.clean();
            WalSnapshot at = hasLog ? WalReading.newestSnapshot(disk, directory.wal()) : NO_SNAPSHOT;
            bringUpTo(at, backend);
            checkStorageVersion(backend, hadDatabase);
            StoredKeys keys = firstIndex(backend);
            OpenLog log = decision == null ? openLog(at, backend) : newLog(decision, backend);
            if (hasLog && setup.cluster().pod() != null) {
                WalContents contents = log.wal().contents();
                List<Member> members = LoggedMembers.of(backend, contents.entries(), ChangeCommits.commitOf(contents));
                losses.raiseDisplaced(log.clusterId(), log.memberId(), members);
            }
            LocalMember member = assemble(backend, keys, log);
            done = true;
            return member;
        } catch (BoltException unusable) {
            throw StartError.database(directory.db(), unusable);
        } catch (WalException unusable) {
            if (unusable.isDamage()) raiseDamaged(unusable, backend);
            throw unusable;
        } catch (StartError refused) {
            boolean logIsShort = refused.getCause() instanceof WalException;
            if (logIsShort || (!hasLog && backend.consistentIndex() > 0)) raiseDamaged(refused, backend);
            throw refused;
        } finally {
            if (!done) {
                closeQuietly("log", wal);
                closeQuietly("database", backend);
            }
        }
    }

    private ClusterBootstrap bootstrap() throws IOException {
        return new ClusterBootstrap(setup, world.remote(), disk.exists(directory.snap()));
    }

    /** A recovery that was killed between its renames has left no data, and the member would start empty. */
    private void checkNoRecovery() throws StartError, IOException {
        Path root = setup.storage().dataDir();
        if (disk.exists(root.resolve(DataLayout.RECOVERY)) && !disk.exists(root.resolve(DataLayout.MEMBER))) {
            throw new StartError("a recovery of " + root + " is unfinished. To finish it, run: binnacle recover"
                    + DataPart.flags(root, directory.wal()));
        }
    }

    /** Goes on with a rejoin that was interrupted after the old data had been put aside. */
    private void resumeRejoin(boolean blank) throws StartError, IOException {
        RejoinFile.Note note = losses.rejoins() ? new RejoinFile(disk, setup).read() : null;
        if (note != null) losses.raise(note.loss().withBlank(blank));
    }

    /** A pod without a log counts as empty only if it has no database with entries either. */
    private void raiseWithoutLog(boolean hasDatabase) throws StartError, IOException {
        if (hasDatabase) {
            try (Backend backend = openDatabase(directory.db())) {
                if (backend.consistentIndex() > 0)
                    losses.raise(new Loss(new DataOwner.Unknown(), "there is no log in " + directory.wal()));
            }
        }
        losses.raiseEmptyPod();
    }

    private void raiseDamaged(Exception why, Backend backend) throws StartError {
        if (!losses.rejoins()) return;
        losses.raiseDamaged(
                String.valueOf(why.getMessage()),
                Membership.restore(backend).state().members());
    }

    /** Creates a member that has a log but no readable database, and leaves that database alone. */
    LocalMember standIn(String why, List<Member> members) throws StartError, IOException {
        directory.prepare();
        Backend backend = openDatabase(setup.storage().dataDir().resolve(DataLayout.STAND_IN));
        boolean done = false;
        try {
            OpenLog log = openLog(WalReading.newestSnapshot(disk, directory.wal()), backend);
            losses.raiseDisplaced(log.clusterId(), log.memberId(), members);
            directory.clean();
            MemberCounts counts = new MemberCounts();
            Replica replica = restoreReplica(backend, firstIndex(backend), log, counts);
            members.forEach(replica.membership()::put);
            WalContents contents = log.wal().contents();
            LocalMember member = new MemberAssembly(setup, world, backend, log, counts, listener, policy)
                    .assembleStandIn(replica, contents.entries().size(), ChangeCommits.commitOf(contents), why);
            done = true;
            return member;
        } finally {
            if (!done) {
                closeQuietly("log", wal);
                closeQuietly("database", backend);
            }
        }
    }

    private StoredKeys firstIndex(Backend backend) {
        return IndexLoad.read(backend, world, new IndexRoom(world.limits().indexBytes()).claim());
    }

    private LocalMember assemble(Backend backend, StoredKeys keys, OpenLog log) throws StartError, IOException {
        MemberCounts counts = new MemberCounts();
        MemberAssembly assembly = new MemberAssembly(setup, world, backend, log, counts, listener, policy);
        Replica replica = restoreReplica(backend, keys, log, counts);
        if (!setup.cluster().forceNewCluster() || log.founded()) {
            WalContents contents = log.wal().contents();
            return assembly.assemble(replica, contents.entries().size(), ChangeCommits.commitOf(contents));
        }
        ForcedCluster forced = ForcedCluster.of(
                log,
                replica.membership().state(),
                backend.consistentIndex(),
                setup.cluster().advertisePeerUrls());
        log.wal().append(null, forced.added());
        log.wal().flush();
        return assembly.assemble(replica, forced.entries(), forced.commit());
    }

    private Replica restoreReplica(Backend backend, StoredKeys keys, OpenLog log, MemberCounts counts)
            throws IOException {
        Replica replica = Replica.restore(backend, setup, keys, counts);
        LostPromotions.makeGood(
                replica.membership(), backend, log.at(), log.wal().contents().entries());
        if (backend.appliedIndex() == 0) backend.entryApplied(0, 0);
        LOG.atInfo().addKeyValue("current-rev", replica.store().revision()).log("kvstore restored");
        return replica;
    }

    /** Replaces a database that is older than the snapshot with the one received with that snapshot. */
    private void bringUpTo(WalSnapshot at, Backend backend) throws StartError, IOException {
        if (backend.consistentIndex() >= at.index()) return;
        var received = directory.receivedDb(at.index());
        if (!disk.exists(received)) throw new StartError(DATABASE_BEHIND);
        backend.load((key, value) -> {}); // a damaged file must be noticed, since a repair keeps it
        LOG.atInfo().addKeyValue("snapshot-index", at.index()).log("Recovering from snapshot backend");
        // Opening syncs the log. The snapshot's record may be only in the page cache, and must outlast the old
        // database.
        openLog(at, received, at.index()).close();
        if (setup.autopilot().allows(Action.FENCE)) {
            DatabaseMark.secondHand(disk, setup).set("");
        }
        backend.replace(received);
        if (backend.consistentIndex() != 0 && backend.consistentIndex() < at.index()) {
            throw new StartError("database file (" + directory.db() + " index " + backend.consistentIndex()
                    + ") does not match with snapshot (index " + at.index() + ")");
        }
    }

    private Backend openDatabase(Path file) throws StartError, IOException {
        long began = clock.nanoTime();
        try {
            Backend backend = BoltBackend.open(
                    disk,
                    file,
                    world.backend(),
                    clock,
                    () -> LOG.atInfo()
                            .addKeyValue("path", file.toString())
                            .addKeyValue("took", TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - began) / 1000.0 + "s")
                            .log("db file is flocked by another process, or taking too long"));
            LOG.atInfo()
                    .addKeyValue("path", file.toString())
                    .addKeyValue("took", TimeUnit.NANOSECONDS.toMicros(clock.nanoTime() - began) / 1000.0 + "ms")
                    .log("opened backend db");
            LOG.atInfo().addKeyValue("index", backend.consistentIndex()).log("restore consistentIndex");
            return backend;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StartError("interrupted while waiting for another process to release " + file, interrupted);
        } catch (BoltException unusable) {
            throw StartError.database(file, unusable);
        }
    }

    private static void checkStorageVersion(Backend backend, boolean hadDatabase) throws StartError {
        SemVer stored = StorageVersion.of(backend);
        if (hadDatabase && stored != null && SemVer.SERVER.isBelow(stored)) {
            throw new StartError("Failed to validate schema: version \"" + stored
                    + "\" is not supported, this member is " + SemVer.SERVER);
        }
    }

    private OpenLog openLog(WalSnapshot at, Backend backend) throws StartError, IOException {
        Wal wal = opened(openLog(at, directory.db(), backend.consistentIndex()));
        Metadata metadata = metadataOf(wal.contents());
        boolean empty = at.index() == 0
                && wal.contents().entries().isEmpty()
                && wal.contents().state() == null
                && backend.consistentIndex() == 0;
        if (!empty) {
            long size = backend.sizeBytes();
            long used = backend.sizeInUseBytes();
            LOG.atInfo()
                    .addKeyValue("backend-size-bytes", size)
                    .addKeyValue("backend-size", HumanBytes.format(size))
                    .addKeyValue("backend-size-in-use-bytes", used)
                    .addKeyValue("backend-size-in-use", HumanBytes.format(used))
                    .log("recovered v3 backend");
            HardState state = wal.contents().state();
            LOG.atInfo()
                    .addKeyValue("cluster-id", Member.hex(metadata.getClusterID()))
                    .addKeyValue("local-member-id", Member.hex(metadata.getNodeID()))
                    .addKeyValue("commit-index", state == null ? 0 : state.commit())
                    .log("restarting local member");
            return new OpenLog(wal, at, metadata.getNodeID(), metadata.getClusterID(), List.of(), List.of());
        }
        resumeRejoin(true);
        losses.raiseEmptyPod();
        NewIdentity again = setup.cluster().joinsExisting()
                ? bootstrap().decide()
                : bootstrap().founders();
        checkSame(metadata, again);
        logStarting(again);
        return new OpenLog(wal, at, metadata.getNodeID(), metadata.getClusterID(), again.founders(), again.known());
    }

    private static void logStarting(NewIdentity ids) {
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(ids.memberId()))
                .addKeyValue("cluster-id", Member.hex(ids.clusterId()))
                .log("starting local member");
    }

    private Wal opened(Wal log) {
        wal = log;
        return log;
    }

    /**
     * Fails if the database is ahead of the log, since the missing entries could never be rewritten at their indexes.
     */
    private Wal openLog(WalSnapshot at, Path database, long consistentIndex) throws StartError, IOException {
        try {
            Wal log = Wal.open(disk, directory.wal(), at, consistentIndex, WalReading::outline, logConfig());
            if (log.discarded() != null) {
                LOG.atWarn()
                        .addKeyValue("last-index", log.lastIndex())
                        .addKeyValue("error", log.discarded())
                        .log("repaired WAL");
            }
            return log;
        } catch (WalException refused) {
            if (refused.kind() != WalException.Kind.ENTRIES_MISSING) throw refused;
            if (setup.cluster().forceNewCluster()) { // etcd's message, which its tools and users' alerts match on
                LOG.atError()
                        .addKeyValue("adjusted-commit-index", consistentIndex)
                        .log("adjusted commit index is ahead of the last WAL entry");
            }
            throw new StartError(
                    refused.getMessage() + "; the database " + database + " holds entries up to "
                            + consistentIndex
                            + ": part of the log is missing, as in a copy of a running member. Replace this member;"
                            + " or, if etcd ran here last and the other members are healthy, start etcd here once "
                            + "to repair it; or " + wayOut(database),
                    refused);
        }
    }

    private WalConfig logConfig() {
        return world.log()
                .withPipeline(
                        world.wakers().apply(MemberThread.LOG_FILES),
                        why -> LOG.atWarn()
                                .addKeyValue("segment-bytes", world.log().segmentBytes())
                                .addKeyValue("error", why.getMessage())
                                .log("failed to preallocate space when creating a new WAL"));
    }

    /** Recovery advice for a database that has no usable log. */
    private static String wayOut(Path database) {
        return "create a new cluster from the database: etcdutl snapshot restore --skip-hash-check "
                + "--data-dir NEW_DIRECTORY " + database
                + ", adding the --name, --initial-cluster and --initial-advertise-peer-urls that it "
                + "will be started with";
    }

    /**
     * A log with no entries means the member stopped before its first entry was durable. It cannot have acknowledged
     * anything, so it bootstraps or joins its cluster again with the ids stored in the log.
     */
    private void checkSame(Metadata metadata, NewIdentity configured) throws StartError {
        if (configured.memberId() == metadata.getNodeID() && configured.clusterId() == metadata.getClusterID()) return;
        throw new StartError("the log in " + directory.wal() + " was created by member "
                + Member.hex(metadata.getNodeID()) + " of cluster " + Member.hex(metadata.getClusterID())
                + " and has no entries, but the configuration " + (configured.founds() ? "bootstraps" : "joins as")
                + " member " + Member.hex(configured.memberId()) + " of cluster " + Member.hex(configured.clusterId())
                + ": start with the original configuration, or first run: " + Remedy.setAside(setup));
    }

    private static Metadata metadataOf(WalContents contents) throws StartError {
        try {
            return Metadata.parseFrom(Check.present(contents.metadata()).asByteBuffer());
        } catch (com.google.protobuf.InvalidProtocolBufferException malformed) {
            throw new StartError("the log's metadata record does not parse: " + malformed.getMessage(), malformed);
        }
    }

    private OpenLog newLog(NewIdentity decision, Backend backend) throws StartError, IOException {
        if (backend.consistentIndex() > 0) {
            throw new StartError("the database " + directory.db() + " holds entries up to "
                    + backend.consistentIndex() + " but there is no log in " + directory.wal()
                    + ": restore the log, or " + wayOut(directory.db()));
        }
        Metadata ids = Metadata.newBuilder()
                .setNodeID(decision.memberId())
                .setClusterID(decision.clusterId())
                .build();
        Wal wal = opened(Wal.create(disk, directory.wal(), Bytes.of(ids.toByteArray()), logConfig()));
        logStarting(decision);
        return new OpenLog(
                wal, NO_SNAPSHOT, decision.memberId(), decision.clusterId(), decision.founders(), decision.known());
    }

    private static void closeQuietly(String what, @Nullable AutoCloseable opened) {
        try {
            if (opened != null) opened.close();
        } catch (Exception failed) {
            LOG.atWarn()
                    .addKeyValue("error", String.valueOf(failed.getMessage()))
                    .log("closing the " + what + " failed");
        }
    }
}
