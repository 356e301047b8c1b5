package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Code;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time in which the proxy may hold keys: as long as a lease surely lives, whether the cluster can be reached or
 * not. Its thread gives back what others want.
 */
final class LeasingSession implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(LeasingSession.class);
    /** Clocks differ, so the last tenth of a lease's time does not count. */
    private static final long USABLE_MILLIS_A_SECOND = 900;

    private static final long ASK_SECONDS_MAX = 5;
    private static final long PAUSE_MILLIS = 100;

    private final LeasingCalls calls;
    private final ClusterLease lease;
    private final HeldKeys held = new HeldKeys(System::nanoTime);
    private final Caller watching = new Caller(Map.of(), Caller.FOREVER);
    private volatile long until; // on the clock of System.nanoTime

    /**
     * Begins one.
     *
     * @param askedAt when the lease was asked for, on {@link System#nanoTime}'s clock
     */
    LeasingSession(LeasingCalls calls, ClusterLease lease, long askedAt, long ttlSeconds) {
        this.calls = calls;
        this.lease = lease;
        this.until = askedAt + TimeUnit.MILLISECONDS.toNanos(USABLE_MILLIS_A_SECOND * ttlSeconds);
    }

    HeldKeys held() {
        return held;
    }

    long leaseId() {
        return lease.id();
    }

    /** Whether what is held can be relied on. */
    boolean isValid() {
        return !watching.gone() && System.nanoTime() - until < 0;
    }

    /** Lives longer; whether the cluster has said so. */
    boolean renew() throws InterruptedException {
        long askedAt = System.nanoTime();
        try {
            long ttlSeconds = lease.renew();
            if (ttlSeconds <= 0) {
                end();
            } else {
                until = askedAt + TimeUnit.MILLISECONDS.toNanos(USABLE_MILLIS_A_SECOND * ttlSeconds);
            }
            return true;
        } catch (Refused refused) {
            LOG.atDebug().addKeyValue("error", refused.getMessage()).log("the lease of the held keys was not renewed");
            return false;
        }
    }

    /** Nothing is held any more. */
    void end() {
        watching.leave();
    }

    /** Lets the cluster know that it is over, so that others need not wait for the lease. */
    void revoke() throws InterruptedException {
        try {
            lease.revoke();
        } catch (Refused refused) {
            LOG.atDebug()
                    .addKeyValue("error", refused.getMessage())
                    .log("the marks of the held keys stay until their lease ends");
        }
    }

    /** Does what others ask for, until the end; what cannot be heard is asked for again from where it was. */
    @Override
    public void run() {
        long next = lease.revision() + 1;
        try {
            while (isValid()) {
                try {
                    next = follow(next);
                } catch (Refused refused) {
                    if (!Upstream.isAway(refused.status())) {
                        if (!watching.gone()) {
                            LOG.atWarn()
                                    .addKeyValue("error", refused.getMessage())
                                    .log("keys cannot be held");
                        }
                        return;
                    }
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            end();
        }
    }

    /** Listens to one member; the revision to go on from. */
    private long follow(long from) throws Refused, InterruptedException {
        long next = from;
        Onward call = calls.watchMarks(from, watching);
        try {
            for (Bytes message = call.take(); message != null; message = call.take()) {
                WatchResponse response = calls.heard(message);
                if (response.getCanceled()) throw new Refused(Code.ABORTED, response.getCancelReason());
                for (Event event : response.getEventsList()) {
                    // not the one after it: others of the same revision may follow
                    next = event.getKv().getModRevision();
                    heard(event);
                }
            }
            if (!Upstream.isAway(call.end()) && !call.end().ok()) throw new Refused(call.end());
            return next;
        } finally {
            call.cancel();
        }
    }

    private void heard(Event event) throws InterruptedException {
        KeyValue mark = event.getKv();
        if (event.getType() == Event.EventType.DELETE) {
            held.rest(calls.marked(mark), mark.getModRevision());
        } else if (LeasingCalls.isRevoked(mark) && mark.getLease() == lease.id()) {
            giveBack(mark);
        }
    }

    /** Others wait for this, so it is tried until it works. */
    private void giveBack(KeyValue mark) throws InterruptedException {
        while (isValid()) {
            try {
                release(calls.marked(mark), mark.getCreateRevision(), Caller.self(ASK_SECONDS_MAX));
                return;
            } catch (Refused refused) {
                LOG.atDebug()
                        .addKeyValue("error", refused.getMessage())
                        .log("a key that others want is not given back yet");
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        }
    }

    /** Holds a key no more, and takes the mark away that was created at this revision. */
    void release(Bytes key, long created, Caller caller) throws Refused, InterruptedException {
        held.rest(key, created + 1);
        calls.remove(calls.mark(key), created, caller);
    }
}
