package io.binnacle.member.replication.startup;

import io.binnacle.api.etcdserverpb.Metadata;
import io.binnacle.backend.Backend;
import io.binnacle.backend.BoltBackend;
import io.binnacle.backend.StoreDamage;
import io.binnacle.base.Bytes;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.member.replication.consensus.MessageFilter;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.health.DamagedPage;
import io.binnacle.member.state.health.DatabaseMark;
import io.binnacle.wal.WalException;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts a member whose database may be damaged. If it is, and there is another voter to fetch one from, the member
 * starts on a stand-in, and the damaged file stays where it is.
 */
public final class RepairingStart {

    private final MemberSetup setup;
    private final MemberWorld world;
    private final Disk disk;
    private final DataDirectory directory;
    private final DatabaseSwap swap;
    private final Supplier<MemberStart> starts;

    public RepairingStart(
            MemberSetup setup,
            MemberWorld world,
            MemberListener listener,
            Supplier<MessageFilter.Policy> policy,
            @Nullable NewIdentity granted) {
        this.setup = setup;
        this.world = world;
        this.disk = world.disk();
        this.directory =
                new DataDirectory(disk, setup.storage().dataDir(), setup.log().walDir());
        this.swap = new DatabaseSwap(disk, setup, directory);
        this.starts = () -> new MemberStart(setup, world, listener, policy).at(granted);
    }

    /** Whether a start with this setup may take a peer's database. A start that forces a new cluster has no peers. */
    public static boolean repairs(MemberSetup setup) {
        return setup.autopilot().allows(Action.FENCE) && !setup.cluster().forceNewCluster();
    }

    /**
     * Creates the member without starting its agents.
     *
     * @throws StartError if the configuration or the directory prevents startup
     * @throws IOException on a disk error
     */
    public LocalMember start() throws StartError, IOException {
        if (!directory.hasLog()) return starts.get().start();
        new Losses(setup).raiseRestore(disk);
        swap.takeFetched();
        DatabaseMark unreadable = DatabaseMark.unreadable(disk, setup);
        String known = unreadable.read();
        List<Member> members = known == null ? List.of() : membersIfRepairable(true);
        if (!members.isEmpty()) return withoutDatabase("it was given up: " + known, members);
        unreadable.clear();
        Path standIn = setup.storage().dataDir().resolve(DataLayout.STAND_IN);
        if (disk.exists(standIn)) disk.delete(standIn);
        try {
            return starts.get().start();
        } catch (StartError | RuntimeException failed) {
            members = blamesDatabase(failed) ? membersIfRepairable(false) : List.of();
            if (!members.isEmpty()) return withoutDatabase("it cannot be loaded: " + failed.getMessage(), members);
            DamagedPage.logEnd(failed);
            throw failed;
        }
    }

    /**
     * Starts on a database that a leader has sent, or else on a stand-in. That uses up the file, so it recurses once.
     */
    private LocalMember withoutDatabase(String why, List<Member> members) throws StartError, IOException {
        return swap.takeReceived() ? start() : starts.get().standIn(why, members);
    }

    private List<Member> membersIfRepairable(boolean databaseMayLoad) throws StartError, IOException {
        try {
            if (!repairs(setup)) return List.of();
            List<Member> members = LoggedMembers.of(disk, directory);
            if (!hasDonor(members) && databaseMayLoad) members = storedMembers();
            return hasDonor(members) ? members : List.of();
        } catch (WalException too) {
            if (too.isDamage()) new Losses(setup).raiseDamaged(String.valueOf(too.getMessage()), List.of());
            throw too;
        }
    }

    /** Only another voter gives its database, so a standby or a learner is no help. */
    private boolean hasDonor(List<Member> members) throws IOException {
        if (members.size() <= 1) return false;
        Bytes metadata = WalReading.metadata(disk, directory.wal());
        long self = metadata == null
                ? 0
                : Metadata.parseFrom(metadata.asByteBuffer()).getNodeID();
        return members.stream().anyMatch(each -> !each.learner() && each.id() != self);
    }

    /** Without its snapshot file the log may name no peer, and a member that needs a stand-in would never get one. */
    private List<Member> storedMembers() {
        try (Backend backend = BoltBackend.openReceived(disk, directory.db(), world.backend(), world.clock())) {
            return LoggedMembers.of(disk, directory, backend);
        } catch (IOException | RuntimeException unreadable) { // the start on this file says why
            return List.of();
        }
    }

    /**
     * Pages that etcd wrote have no checksums, and a damaged record can break any assumption of the code that loads it.
     */
    private static boolean blamesDatabase(Exception failed) {
        if (StoreDamage.in(failed) != null) return StoreDamage.isInContents(failed);
        return failed instanceof StartError
                ? MemberStart.DATABASE_BEHIND.equals(failed.getMessage())
                : !(failed instanceof UncheckedIOException);
    }
}
