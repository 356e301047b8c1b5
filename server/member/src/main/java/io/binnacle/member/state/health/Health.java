package io.binnacle.member.state.health;

import io.binnacle.base.Check;
import io.binnacle.member.state.health.MemberState.Fenced;
import io.binnacle.member.state.health.MemberState.Held;
import io.binnacle.member.state.health.MemberState.Leaving;
import io.binnacle.member.state.health.MemberState.Lost;
import io.binnacle.member.state.health.MemberState.OnCopy;
import io.binnacle.member.state.health.MemberState.Serving;
import io.binnacle.member.state.health.MemberState.Stalled;
import io.binnacle.member.state.health.MemberState.StandIn;
import io.binnacle.member.state.health.MemberState.Starting;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes all findings about a member, and keeps the {@link MemberState} that follows from them. Thread-safe. */
public final class Health {
    /** A disk has stalled after this many election timeouts, and no sooner than with the default timeout. */
    private static final int STALLED_ELECTIONS = 3;
    /** It is given up after this many times as long. */
    private static final int DEAD_FACTOR = 10;

    private final long stalledNanos;
    private final boolean standsIn;
    private final LongSupplier durableIndex;
    private final BooleanSupplier blamed;

    // The findings are written under this object's monitor.
    private boolean lost;
    private boolean fenced;
    private boolean listens;
    private boolean mayShed;
    private boolean held;
    private boolean leaves;
    /** Null unless the directory is a copy or was rolled back. */
    private @Nullable LogEnd electableOnCopy;

    private volatile String unreadable;
    private volatile String waitsFor = "";
    private volatile String heldFor = "";
    private volatile String shortfall = "";
    private volatile long readyIndex = Long.MAX_VALUE;
    private volatile long diskWaitNanos;
    private volatile MemberState state;

    /**
     * Begins as {@link Starting} or {@link StandIn}.
     *
     * @param unreadable why the member runs on a stand-in; empty if it has its database
     * @param durableIndex the last entry that is both applied and in the log on disk
     * @param blamed whether a CORRUPT alarm names the member
     */
    public Health(long electionNanos, String unreadable, LongSupplier durableIndex, BooleanSupplier blamed) {
        this.stalledNanos = STALLED_ELECTIONS * Math.max(TimeUnit.SECONDS.toNanos(1), electionNanos);
        this.standsIn = !unreadable.isEmpty();
        this.unreadable = unreadable;
        this.durableIndex = durableIndex;
        this.blamed = blamed;
        this.state = derive();
    }

    /** The worst finding decides. */
    private MemberState derive() {
        if (lost) return new Lost();
        if (standsIn) return new StandIn(electable());
        if (fenced || !unreadable.isEmpty()) return new Fenced(electable());
        if (!isReady() && held) return new Held();
        if (!isReady()) return electableOnCopy == null ? new Starting(electable()) : new OnCopy(electable());
        if (isDiskStalled()) return new Stalled(mayShed);
        return leaves ? new Leaving() : new Serving();
    }

    private LogEnd electable() {
        if (isReady()) return LogEnd.NONE;
        return listens || held ? LogEnd.UNREACHABLE : Objects.requireNonNullElse(electableOnCopy, LogEnd.NONE);
    }

    private void update() {
        MemberState next = derive();
        Check.that(state.leadsTo(next), "a member cannot go from %s to %s", state, next);
        state = next;
    }

    public MemberState state() {
        return state;
    }

    /** Whether the state is, or before a loss was, {@link StandIn}. */
    public boolean standsIn() {
        return standsIn;
    }

    /** Whether the member's keys may be wrong, by its own finding or by an alarm. It then gives nobody its database. */
    public boolean isSuspect() {
        return state.isDamaged() || blamed.getAsBoolean();
    }

    /** Records that the member has caught up: it has published itself through the log, at this index or before. */
    public synchronized void caughtUp(long index) {
        readyIndex = index;
        update();
        notifyAll();
    }

    /** Whether the member has caught up since its start. */
    public boolean isReady() {
        return readyIndex != Long.MAX_VALUE;
    }

    /**
     * Whether the log on disk has caught up too. Beside a slow disk that comes later, and whatever is stored because
     * the member has caught up must wait for it.
     */
    public boolean isDurablyReady() {
        return durableIndex.getAsLong() >= readyIndex;
    }

    /** Waits until the member has caught up. */
    public synchronized void awaitReady() throws InterruptedException {
        while (!isReady()) wait();
    }

    /** Waits until the member has caught up or is held back, and returns whether it is held back. */
    public synchronized boolean awaitReadyOrWaiting() throws InterruptedException {
        while (!isReady() && waitsFor.isEmpty()) wait();
        return !isReady();
    }

    /** What holds the member back, and what to do; empty if nothing is known to. */
    public String waitsFor() {
        if (isReady()) return shortfall;
        return Stream.of(heldFor, shortfall)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(waitsFor);
    }

    /** Gives the guard's reason, which must not be empty. It then has one until the member is ready. */
    public synchronized void waitsFor(String reason) {
        Check.that(!reason.isEmpty(), "a wait ends only when the member is ready");
        waitsFor = reason;
        notifyAll();
    }

    /** Sets whether a pod must elect nobody, with a reason if a person must act. Returns whether that has changed. */
    public synchronized boolean hold(boolean now, String reason) {
        boolean changes = held != now;
        held = now;
        heldFor = reason;
        update();
        return changes;
    }

    /** Records whether {@code replicas} excludes this pod, and what to do if it has cost the quorum. */
    public synchronized void scaled(boolean excluded, String advice) {
        leaves = excluded;
        shortfall = advice;
        update();
    }

    /** Sets whether the member listens for former peers before its first election. */
    public synchronized void listens(boolean now) {
        listens = now;
        update();
    }

    /** Records that the directory may be out of date, and which logs the member may elect until it has caught up. */
    public synchronized void onCopy(LogEnd electable) {
        electableOnCopy = electable;
        update();
    }

    /** Records that the member must not go on under its id. */
    public synchronized void lost() {
        lost = true;
        update();
    }

    /** Sets whether the member refuses clients because its keys were found to be wrong. */
    public synchronized void fence(boolean now) {
        fenced = now;
        update();
    }

    /** Why the database cannot be read; empty if it can. */
    public String unreadable() {
        return unreadable;
    }

    /** Records damage that the running member has met. */
    public synchronized void unreadable(String why) {
        unreadable = why;
        update();
    }

    /** Records the age of the oldest unfinished write or sync, and whether a stall may send the clients away. */
    public synchronized void diskWaits(long nanos, boolean shed) {
        diskWaitNanos = nanos;
        mayShed = shed;
        update();
    }

    /** The age of the oldest unfinished write or sync. */
    public long diskWaitNanos() {
        return diskWaitNanos;
    }

    /** Whether the disk has stalled, even if the state shows something worse. */
    public boolean isDiskStalled() {
        return diskWaitNanos >= stalledNanos;
    }

    /** Whether it has stalled for so long that the member should be restarted, perhaps elsewhere. */
    public boolean isDiskDead() {
        return diskWaitNanos >= DEAD_FACTOR * stalledNanos;
    }
}
