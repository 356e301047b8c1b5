package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.backend.StoreDamage;
import io.binnacle.io.Agent;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerGuard;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.guard.GuardFile;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.UnreadableEntry;
import io.binnacle.member.state.health.DamagedPage;
import io.binnacle.member.state.health.DatabaseMark;
import io.binnacle.member.state.health.Health;
import io.binnacle.member.state.health.Reopening;
import io.binnacle.rpc.HttpRoutes;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A member's part in repairs: its own, and those of its peers. Thread-safe.
 *
 * <ol>
 *   <li>{@link HashAudit} finds the member outvoted twice, and it is fenced. Or some code cannot read the database, and
 *       the member is opened again on a stand-in.
 *   <li>{@link DatabaseFetch} has a peer's {@link DatabaseDonor} pin its database, and asks all peers for their hash at
 *       that revision. It keeps the download only if that has the majority's hash. The hash needs an index, so a
 *       member without room for a second one is first opened again on a stand-in.
 *   <li>Once the log on disk has reached that database, the member is opened again on it, still fenced.
 *   <li>When an audit confirms its keys, it clears its alarm and serves again.
 * </ol>
 */
public final class SelfRepair {

    private final LocalMember member;
    private final DatabaseMark unreadable;
    private final HashAudit audit;
    private final DatabaseDonor donor;
    private final List<Agent> agents;

    /**
     * Takes up a repair that an earlier run or the start has begun.
     *
     * @param checksAlarm whether etcd's own hash checks are on
     */
    public SelfRepair(
            LocalMember member,
            MemberWorld world,
            PeerCalls calls,
            GuardFile file,
            boolean checksAlarm,
            RandomGenerator secrets)
            throws IOException {
        this.member = member;
        this.unreadable = DatabaseMark.unreadable(world.disk(), member.setup());
        this.audit = new HashAudit(member, calls, world, file);
        if (member.raft().filter().isBlank()) file.agreed(); // it begins with the same keys as its peers, or none
        this.donor = new DatabaseDonor(member, world.offload(), calls, secrets);
        DamageWatch watch = new DamageWatch(member, world.offload());
        Health health = member.health();
        if (!member.autopilot().allows(Action.FENCE)) {
            this.agents = List.of(watch);
            return;
        }
        if (health.standsIn()) {
            String reason = "its database is damaged; " + health.unreadable();
            member.autopilot().take(Action.FENCE, reason);
            file.damage(reason);
            // The fault may have been the storage's, so the next start tries the file again, still fenced.
            if (!file.isUnsaved()) unreadable.clear();
        }
        health.fence(!file.damage().isEmpty());
        Fetches fetches = new Fetches(member, world, donor.asking(), audit.periodNanos());
        RepairPilot pilot = new RepairPilot(member, file, audit, fetches, checksAlarm);
        this.agents = List.of(watch, audit, pilot, donor);
    }

    /** The core agents. */
    public List<Agent> agents() {
        return agents;
    }

    /** Adds the routes through which peers fetch this member's database, unless the autopilot is off. */
    public void addRoutes(HttpRoutes.Builder routes, PeerGuard guard) {
        if (member.autopilot().allows(Action.FENCE)) donor.addTo(routes, guard);
    }

    /** When a comparison last came to a result, in milliseconds since 1970; 0 if none has since the start. */
    public long comparedMillis() {
        return audit.comparedMillis();
    }

    /** The size of the damaged file that a repair has kept; 0 if the last comparison found none. */
    public long keptBytes() {
        return audit.keptBytes();
    }

    /** Whether a majority had other data in the last comparison that came to a result. */
    public boolean isOutvoted() {
        return audit.outvoted() > 0;
    }

    /** Whether the last comparison found a member with other keys than this one, which is still a member. */
    public boolean seesMismatch() {
        return audit.verdict().dissenters().stream()
                .anyMatch(id -> member.membership().member(id) != null);
    }

    /**
     * Whether the member goes on after a request has failed like this. A read changes nothing, and the index in memory
     * is sound, so a sole member can serve all that lies in other pages.
     */
    public boolean servesOnAfter(Throwable requestFailure) {
        return DamagedPage.caused(requestFailure) && DamageWatch.isAlone(member);
    }

    /**
     * Whether the member is to be closed and opened again after this failure, instead of ending. If the failure shows
     * damage in the database, that is stored first.
     */
    public boolean reopensAfter(Throwable failure) {
        if (failure instanceof Reopening) return true;
        // Until a forced member has caught up, it may still list the peers that it is removing.
        boolean repairable = member.autopilot().allows(Action.FENCE)
                && (member.health().isReady() || !member.setup().cluster().forceNewCluster())
                && member.membership().members().size() > 1
                && !DamageWatch.isAlone(member)
                && !member.health().standsIn();
        if (!repairable || !showsDamage(failure)) return false;
        try {
            member.health().unreadable(String.valueOf(failure.getMessage()));
            unreadable.set(member.health().unreadable());
            return true;
        } catch (IOException failed) {
            failure.addSuppressed(failed);
            return false;
        }
    }

    /** Apart from the log's entries, agents parse only what the database holds. */
    private static boolean showsDamage(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnreadableEntry) return false;
            if (cause instanceof ProtoFormatException) return true;
        }
        return StoreDamage.isInContents(failure);
    }
}
