package io.binnacle.member.safety.standby;

import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.raft.core.Status;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A member is current if its disk has every write that the cluster has acknowledged. This duty finds out once a second
 * whether that is so. It takes a linearizable read, since a leader tells a member of no commit beyond that member's own
 * log.
 */
public final class Freshness extends Duty {
    /** Each round costs the leader one read index, and the lag is known no more exactly than this. */
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Three periods, so that one slow or failed read does not make the member count as behind. */
    private static final long CURRENT_NANOS_MAX = 3 * PERIOD_NANOS;

    /** A read that began at this time and found the member at this index. */
    private record Read(long nanos, long index) {}

    /** A read whose entries are not on disk yet. */
    private @Nullable Read pending;

    private boolean doubted;

    private volatile long confirmedNanos;
    private volatile boolean confirmed;

    public Freshness(LocalMember member) {
        super("freshness", member, PERIOD_NANOS);
        this.confirmedNanos = member.clock().nanoTime();
        repeatIn(0);
    }

    /** Takes over what an earlier run has found, unless the clock has gone back since. Call before the agents run. */
    public void wasCurrentAt(long wallMillis) {
        long ageMillis = member.clock().wallMillis() - wallMillis;
        if (ageMillis < 0) return;
        confirmedNanos = member.clock().nanoTime() - TimeUnit.MILLISECONDS.toNanos(ageMillis);
        confirmed = true;
    }

    /** While the member's keys are in doubt, a read proves nothing. Core thread only. */
    void doubt(boolean now) {
        if (doubted && !now) repeatIn(0);
        doubted = now;
    }

    /** Whether the member is known to have been current at some time. Thread-safe. */
    public boolean isConfirmed() {
        return confirmed;
    }

    /** How long ago that was last so, or else how long ago it started. Thread-safe. */
    public long lagNanos() {
        long since = confirmedNanos;
        return member.clock().nanoTime() - since;
    }

    /** Whether that was within the last few seconds. Thread-safe. */
    public boolean isCurrent() {
        return confirmed && lagNanos() < CURRENT_NANOS_MAX;
    }

    @Override
    protected boolean isNeeded() {
        return pending == null && !doubted && member.health().isReady();
    }

    @Override
    protected void round() {
        member.raft().status(this.<@Nullable Status>await(this::read));
    }

    /** A learner never forgets its leader. If that was restored, it would answer with an index of another log. */
    private void read(@Nullable Status status) {
        if (status == null || !status.hearsLeader()) return;
        long began = member.clock().nanoTime();
        afterRead(() -> pending = new Read(began, member.published().appliedIndex()));
    }

    @Override
    protected void turn() {
        if (doubted) pending = null;
        if (pending == null || member.applying().durableIndex() < pending.index()) return;
        confirmedNanos = pending.nanos();
        confirmed = true;
        pending = null;
    }
}
