package io.binnacle.member.cluster;

import io.binnacle.base.command.GoDuration;
import io.binnacle.io.Agent;
import io.binnacle.io.WatchedDisk;
import io.binnacle.member.apply.Member;
import io.binnacle.member.autopilot.Action;
import io.binnacle.member.consensus.DiskHealth;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.MemberListener;
import io.binnacle.raft.NodeId;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a write or sync that does not end. Heartbeats need no disk, so the others cannot tell. The member then gives
 * up leading, and may send its clients away until the disk answers. Runs on a thread of its own.
 */
public final class DiskWatchdog implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatchdog.class);

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LocalMember member;
    private final WatchedDisk disk;
    private final MemberListener listener;

    private long dueNanos;
    /** What the listener was last told. A damaged database sends the clients away too. */
    private boolean shedding;
    /** Once in a stall, or members whose disks all stall would pass leadership around for ever. */
    private volatile boolean transferred;

    /** Watches a member's disk, and tells the listener when it begins and ceases to shed clients. */
    public DiskWatchdog(LocalMember member, WatchedDisk disk, MemberListener listener) {
        this.member = member;
        this.disk = disk;
        this.listener = listener;
        this.dueNanos = member.clock().nanoTime() + PERIOD_NANOS;
    }

    @Override
    public String name() {
        return "watchdog";
    }

    @Override
    public int doWork() {
        long now = member.clock().nanoTime();
        if (now - dueNanos < 0) return 0;
        dueNanos = now + PERIOD_NANOS;
        DiskHealth health = member.diskHealth();
        boolean stalled = health.isStalled();
        boolean shed = health.sheds();
        long waitedNanos = health.waitedNanos();
        boolean mayShed = shed || member.autopilot().mayTake(Action.SHED_CLIENTS);
        boolean dispensable = member.membership().voters() > 2;
        health.waited(disk.look() * PERIOD_NANOS, mayShed && dispensable);
        if (health.isStalled() != stalled) {
            log(!stalled, Math.max(waitedNanos, health.waitedNanos()));
            transferred = false;
        }
        if (health.sheds() && !shed) member.autopilot().take(Action.SHED_CLIENTS, reason());
        if (shedding != (health.sheds() || member.soundness().isDamaged())) {
            shedding = !shedding;
            listener.sheds(shedding);
        }
        if (health.isStalled() && dispensable && !transferred) transfer();
        return 0;
    }

    private void transfer() {
        Leadership now = member.consensus().leadership();
        if (!now.local() || !member.autopilot().allows(Action.HAND_OVER)) return;
        LeadershipHandover.successor(member, heir -> {
            if (heir == NodeId.NONE || transferred || !member.autopilot().take(Action.HAND_OVER, reason())) return;
            transferred = true;
            member.counts().slowDiskTransfers.increment();
            member.raft().transferLeadership(heir, now.term());
        });
    }

    private String reason() {
        return "its disk has not answered for "
                + GoDuration.format(member.diskHealth().waitedNanos());
    }

    private void log(boolean stalled, long nanos) {
        (stalled ? LOG.atError() : LOG.atWarn())
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("took", GoDuration.format(nanos))
                .log(stalled ? "the disk has stalled: a write or sync does not end" : "the disk works again");
    }

    @Override
    public long nextDeadlineNanos() {
        return dueNanos;
    }
}
