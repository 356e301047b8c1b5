package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The period during which the proxy may hold keys: as long as its lease is certain to be alive, whether or not the
 * cluster is reachable. The session's thread releases keys that other proxies request.
 */
final class LeasingSession {

    private static final Logger LOG = LoggerFactory.getLogger(LeasingSession.class);
    /** The last tenth of the TTL is left unused to allow for clock drift. */
    private static final long USABLE_MILLIS_A_SECOND = 900;

    private static final long ASK_SECONDS_MAX = 5;
    private static final long PAUSE_MILLIS = 100;

    private final LeasingCalls calls;
    private final ClusterLease lease;
    private final HeldKeys held = new HeldKeys(System::nanoTime);
    private final CallContext watching = new CallContext(Map.of(), CallContext.FOREVER);
    private volatile long until; // on the System.nanoTime clock

    /** {@code askedAt} is when the lease was requested, on the {@link System#nanoTime} clock. */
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

    /** Whether the held keys can still be trusted. */
    boolean isValid() {
        return !watching.gone() && System.nanoTime() - until < 0;
    }

    /** Renews the lease. Returns whether the cluster responded. */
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
            LOG.atDebug().addKeyValue("error", refused.getMessage()).log("failed to renew the leasing session's lease");
            return false;
        }
    }

    /** Ends the session, invalidating all held keys. */
    void end() {
        watching.leave();
    }

    /** Revokes the lease so that other proxies need not wait for it to expire. */
    void revoke() throws InterruptedException {
        try {
            lease.revoke();
        } catch (Refused refused) {
            LOG.atDebug()
                    .addKeyValue("error", refused.getMessage())
                    .log("ownership markers remain until their lease expires");
        }
    }

    /** Handles release requests until the session ends. An interrupted watch resumes where it left off. */
    void run() throws InterruptedException {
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
                                    .log("leasing session failed; keys cannot be cached");
                        }
                        return;
                    }
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        } finally {
            end();
        }
    }

    /** Watches through one member. Returns the revision to resume from. */
    private long follow(long from) throws Refused, InterruptedException {
        long next = from;
        UpstreamCall call = calls.watchMarks(from, watching);
        try {
            for (Bytes message = call.take(); message != null; message = call.take()) {
                WatchResponse response = calls.heard(message);
                if (response.getCanceled()) throw new Refused(Code.ABORTED, response.getCancelReason());
                for (Event event : response.getEventsList()) {
                    // not +1: more events of this revision may follow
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

    /** Retries until the key is released, since other proxies are waiting for it. */
    private void giveBack(KeyValue mark) throws InterruptedException {
        while (isValid()) {
            try {
                release(calls.marked(mark), mark.getCreateRevision(), CallContext.self(ASK_SECONDS_MAX));
                return;
            } catch (Refused refused) {
                LOG.atDebug().addKeyValue("error", refused.getMessage()).log("failed to release a contended key");
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        }
    }

    /** Releases a key and deletes the mark created at this revision. */
    void release(Bytes key, long created, CallContext caller) throws Refused, InterruptedException {
        held.rest(key, created + 1);
        calls.remove(calls.mark(key), created, caller);
    }
}
