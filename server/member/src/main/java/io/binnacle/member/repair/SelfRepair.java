package io.binnacle.member.repair;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.backend.StoreDamage;
import io.binnacle.io.Agent;
import io.binnacle.member.apply.UnreadableEntry;
import io.binnacle.member.autopilot.Action;
import io.binnacle.member.autopilot.PilotDuty;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.cluster.PeerGuard;
import io.binnacle.member.consensus.DatabaseMark;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.MemberWorld;
import io.binnacle.member.consensus.Reopening;
import io.binnacle.member.consensus.Soundness;
import io.binnacle.member.guard.GuardFile;
import io.binnacle.member.start.RepairingStart;
import io.binnacle.rpc.HttpRoutes;
import java.io.IOException;
import java.util.List;

/** A member's part in repairs: its own, and those of its peers. Thread-safe. */
public final class SelfRepair {

    private final LocalMember member;
    private final HashAudit audit;
    private final DatabaseDonor donor;
    private final List<Agent> agents;

    /**
     * Takes up a repair that an earlier run or the start has begun.
     *
     * @param checksAlarm whether etcd's own hash checks are on
     */
    public SelfRepair(LocalMember member, MemberWorld world, PeerCalls calls, GuardFile file, boolean checksAlarm)
            throws IOException {
        this.member = member;
        this.audit = new HashAudit(member, new HashPoll(member, calls), world, file);
        if (member.consensus().admission().isBlank())
            file.agreed(); // it begins with the same keys as its peers, or none
        this.donor = new DatabaseDonor(member, world.offload());
        Soundness soundness = member.soundness();
        if (!soundness.isWatched()) {
            this.agents = List.of();
            return;
        }
        if (soundness.standsIn()) {
            String reason = "its database is damaged; " + soundness.unreadable();
            member.autopilot().take(Action.FENCE, reason);
            file.damage(reason);
            // The fault may have been the storage's, so the next start tries the file again, and stays fenced
            // meanwhile.
            if (!file.isUnsaved())
                DatabaseMark.unreadable(world.disk(), member.setup()).clear();
        }
        soundness.fence(!file.damage().isEmpty());
        Fetches fetches = new Fetches(member, world, calls, audit.periodNanos());
        RepairPilot pilot = new RepairPilot(member, file, audit, fetches, checksAlarm);
        long periodNanos = member.setup().timing().electionNanos() / 4;
        this.agents = List.of(audit, fetches, new PilotDuty<>("repair", member.autopilot(), periodNanos, pilot), donor);
    }

    /** The core agents; none if the autopilot is off. */
    public List<Agent> agents() {
        return agents;
    }

    /** Adds the routes through which peers fetch this member's database, unless the autopilot is off. */
    public void addRoutes(HttpRoutes.Builder routes, PeerGuard guard) {
        if (member.soundness().isWatched()) donor.addTo(routes, guard);
    }

    /** Whether the last comparison found a member with other keys than this one. */
    public boolean seesMismatch() {
        return !audit.finding().dissenters().isEmpty();
    }

    /**
     * Whether the member is to be closed and opened again after this failure, instead of ending. If the failure shows
     * damage in the database, that is stored first.
     */
    public boolean reopensAfter(Throwable failure) {
        if (failure instanceof Reopening) return true;
        boolean repairable = RepairingStart.repairs(member.setup())
                && member.membership().members().size() > 1
                && !member.soundness().standsIn();
        if (!repairable || !showsDamage(failure)) return false;
        try {
            member.soundness().unreadable(String.valueOf(failure.getMessage()));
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
