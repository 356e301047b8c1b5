package io.binnacle.member.cluster;

import io.binnacle.member.autopilot.Action;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.raft.NodeId;

/**
 * Hands leadership over while this member must not keep it. A leader with suspect keys sends no database, so a new
 * member could not catch up under it. One with a stalled disk soon stops taking entries.
 */
public final class StepDown extends Duty {
    /**
     * One transfer is tried per stall. Otherwise members whose disks all stall would pass leadership around for ever.
     */
    private boolean triedInStall;

    private long diskWaitNanos;
    /**
     * Whether the core thread has missed samples of the watchdog. It was then itself blocked on the disk, and since it
     * runs again, the stall that the watchdog still reports is over.
     */
    private boolean coreWasBlocked;

    /** Tries at most once in two election timeouts. */
    public StepDown(LocalMember member) {
        super("step-down", member, 2 * member.setup().timing().electionNanos());
        repeatIn(0);
    }

    @Override
    protected void turn() {
        long now = member.health().diskWaitNanos();
        if (now != diskWaitNanos) coreWasBlocked = now - diskWaitNanos > DiskWatchdog.PERIOD_NANOS;
        diskWaitNanos = now;
        if (!member.health().isDiskStalled()) triedInStall = false;
    }

    @Override
    protected boolean isNeeded() {
        if (!member.raft().leadership().local()) return false;
        return member.health().isSuspect()
                || (!member.health().state().mayLead()
                        && member.health().isDiskStalled()
                        && !triedInStall
                        && !coreWasBlocked
                        && DiskWatchdog.isDispensable(member));
    }

    @Override
    protected void round() {
        LeadershipHandover.successor(member, await(this::transfer)::accept);
    }

    private void transfer(Long heir) {
        if (heir == NodeId.NONE || !isNeeded()) return;
        if (!member.health().isSuspect()) {
            if (!member.autopilot().take(Action.HAND_OVER, DiskWatchdog.reason(member.health()))) return;
            triedInStall = true;
            member.counts().slowDiskTransfers.increment();
        }
        handOver(heir);
    }
}
