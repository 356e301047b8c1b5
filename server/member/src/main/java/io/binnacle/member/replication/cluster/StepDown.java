package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.actions.Action;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.SnapshotStage;
import java.util.HashSet;
import java.util.Set;

/**
 * Hands leadership over while this member must not keep it. A leader with suspect keys sends no database, so a new
 * member could not catch up under it. One with a stalled disk stops taking entries once its buffers fill. One that
 * is still installing a snapshot replicates for the others, but can renew no lease and change no member.
 */
public final class StepDown extends Duty {
    /** A transfer that fails pauses writes for an election timeout. Once all heirs have failed, this many pass. */
    private static final int REST_ELECTIONS = 30;

    /** The heirs that were asked in vain during an install. They may be installing too. */
    private final Set<Long> asked = new HashSet<>();

    /** One transfer is tried per stall, or members whose databases all stall would pass leadership around. */
    private boolean triedInStall;

    /** The watchdog's last sample. */
    private long diskWaitNanos;
    /** The commit index at that time. */
    private long committed;

    /**
     * Whether an entry was committed between the last two samples, or a voter has one that the local log still writes.
     * Otherwise the others may have stalled too, and a transfer would only leave its heir without a leader.
     */
    private boolean othersStore;

    /** Tries at most once in two election timeouts. */
    public StepDown(LocalMember member) {
        super("step-down", member, 2 * member.setup().timing().electionNanos());
        repeatIn(0);
    }

    @Override
    protected void turn() {
        if (!asked.isEmpty() && !installs()) asked.clear();
        long now = member.health().diskWaitNanos();
        if (now == diskWaitNanos) return;
        // A core that missed samples was itself blocked on the disk. It runs again, so that stall is over.
        boolean consecutive = now - diskWaitNanos == DiskWatchdog.PERIOD_NANOS;
        othersStore = consecutive
                && (member.raft().committed() > committed || member.raft().trailsAVoter());
        diskWaitNanos = now;
        committed = member.raft().committed();
        if (!member.health().isDiskStalled()) triedInStall = false;
    }

    @Override
    protected boolean isNeeded() {
        if (!member.raft().leadership().local()) return false;
        return member.health().isSuspect()
                || installs()
                || (!member.health().state().mayLead()
                        && member.health().isDiskStalled()
                        && !triedInStall
                        && othersStore
                        && DiskWatchdog.isDispensable(member));
    }

    /** Waits until a voter shows that it has the log. A commit may never come, if the quorum needs a snapshot. */
    private boolean installs() {
        return member.raft().snapshotStage() != SnapshotStage.INSTALLED
                && member.raft().isFollowed();
    }

    @Override
    protected void round() {
        LeadershipHandover.successor(member, voter -> !asked.contains(voter), await(this::transfer)::accept);
    }

    private void transfer(Long heir) {
        if (heir == NodeId.NONE && !asked.isEmpty()) {
            asked.clear();
            repeatIn(member.setup().timing().waitNanos(REST_ELECTIONS));
        }
        if (heir == NodeId.NONE || !isNeeded()) return;
        if (installs()) {
            asked.add(heir);
        } else if (!member.health().isSuspect()) {
            if (!member.autopilot().take(Action.HAND_OVER, DiskWatchdog.reason(member.health()))) return;
            triedInStall = true;
            member.counts().slowDiskTransfers.increment();
        }
        handOver(heir);
    }
}
