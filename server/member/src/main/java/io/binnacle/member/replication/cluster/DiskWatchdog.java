package io.binnacle.member.replication.cluster;

import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Agent;
import io.binnacle.io.WatchedDisk;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.health.Health;
import io.binnacle.member.state.health.MemberState;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a write or sync that does not end. Heartbeats need no disk, so the other members cannot tell. Runs on a
 * thread of its own, since the core may be the one that waits.
 */
public final class DiskWatchdog implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatchdog.class);

    static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LocalMember member;
    private final WatchedDisk disk;
    private final MemberListener listener;

    private long dueNanos;
    /** What the listener was last told. A damaged database sends the clients away too. */
    private boolean shedding;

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
        Health health = member.health();
        boolean stalled = health.isDiskStalled();
        long waitedNanos = health.diskWaitNanos();
        boolean mayShed = member.autopilot().allows(Action.SHED_CLIENTS) && isDispensable(member);
        health.diskWaits(disk.poll() * PERIOD_NANOS, mayShed);
        if (health.isDiskStalled() != stalled) log(!stalled, Math.max(waitedNanos, health.diskWaitNanos()));
        MemberState state = health.state();
        boolean shedsForDisk = state instanceof MemberState.Stalled && !state.mayServe();
        if (shedding == (shedsForDisk || state.isDamaged())) return 0;
        if (shedsForDisk) member.autopilot().take(Action.SHED_CLIENTS, reason(health));
        shedding = !shedding;
        listener.sheds(shedding);
        return 0;
    }

    /** Whether the other voters are a quorum. If not, none of them could do better than a member that has stalled. */
    static boolean isDispensable(LocalMember member) {
        return member.membership().voters() > 2;
    }

    static String reason(Health health) {
        return "its disk has not answered for " + GoDuration.format(health.diskWaitNanos());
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
