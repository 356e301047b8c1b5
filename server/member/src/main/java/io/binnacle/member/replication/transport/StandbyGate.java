package io.binnacle.member.replication.transport;

import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Clock;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what a standby may send. For any other member it is always open. Thread-safe.
 *
 * <p>A learner never forgets its leader, and a cluster that is restored with its old flags has the old ids. It would
 * take the standby's proposals, and etcd panics on one from a member that it does not list. So:
 *
 * <ol>
 *   <li>A standby speaks only to a leader that it has heard within an election timeout.
 *   <li>It writes only to a stream that the recipient has dialled. A standby that thaws reads old heartbeats from its
 *       sockets, but only a cluster that lists it dials it.
 *   <li>It rests after it has failed to store a database. A leader sends none to a silent member.
 * </ol>
 */
public final class StandbyGate {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyGate.class);

    /** Each further failure doubles the rest, so that a broken disk holds the leader for about 2% of the time. */
    private static final long REST_NANOS_MIN = TimeUnit.SECONDS.toNanos(30);

    private static final long REST_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    private record Rest(String why, long beganNanos, long nanos) {}

    private final Clock clock;
    private final BooleanSupplier standby;
    private final Acquaintance acquaintance = new Acquaintance();
    private volatile long heard = NodeId.NONE;

    /** The last one, until the member has {@link #recovered}. */
    private volatile @Nullable Rest rest;

    /** {@code standby} tells whether the member is one now. */
    public StandbyGate(Clock clock, BooleanSupplier standby) {
        this.clock = clock;
        this.standby = standby;
    }

    /** Whether the member is a standby. */
    public boolean applies() {
        return standby.getAsBoolean();
    }

    /** Core thread only. */
    public Acquaintance acquaintance() {
        return acquaintance;
    }

    /** Sets the leader that the member hears, or {@link NodeId#NONE}. */
    public void hears(long leader) {
        if (heard != leader) heard = leader;
    }

    /** Whether the member may ask anything of its cluster. */
    public boolean isOpen() {
        return !applies() || (heard != NodeId.NONE && !isResting());
    }

    /** Votes pass, since only a candidate that knows of the standby's promotion asks for one, and may need it. */
    public boolean passes(Message message) {
        if (!applies()) return true;
        if (message.type() == MessageType.VOTE_RESP || message.type() == MessageType.PRE_VOTE_RESP) return true;
        return message.to() == heard && !isResting();
    }

    /** Whether it is a standby that takes no database for now. */
    public boolean isResting() {
        Rest last = rest;
        return last != null && applies() && clock.nanoTime() - last.beganNanos() < last.nanos();
    }

    /** Why the last database could not be stored; empty if it was. */
    public String failure() {
        Rest last = rest;
        return last == null ? "" : last.why();
    }

    /** Begins a rest. Call before the leader can learn that its transfer has failed. */
    public synchronized void databaseFailed(String why) {
        if (!applies() || isResting()) return;
        Rest last = rest;
        long nanos = last == null ? REST_NANOS_MIN : Math.min(2 * last.nanos(), REST_NANOS_MAX);
        rest = new Rest(why, clock.nanoTime(), nanos);
        LOG.atWarn()
                .addKeyValue("error", why)
                .addKeyValue("retry-in", GoDuration.format(nanos))
                .log("this standby could not store the leader's database; check its disk");
    }

    /** Ends the series of rests, since a database has been stored or none is needed. */
    public synchronized void recovered() {
        rest = null;
    }
}
