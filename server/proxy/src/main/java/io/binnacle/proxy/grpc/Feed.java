package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.base.Threads;
import io.binnacle.rpc.Status;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One upstream watcher serving one or more client watchers. Its thread reads the member's responses and resumes on
 * another member if the connection is lost. While it waits long for its client or for memory, it has no stream to a
 * member, and so holds no events. Shared state is guarded by the group.
 */
final class Feed implements Runnable {

    private static final String WATCH = "/etcdserverpb.Watch/Watch";
    private static final Bytes PROGRESS =
            Upstream.encoded(WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()));
    private static final Logger LOG = LoggerFactory.getLogger(Feed.class);

    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final WatchGroup group;
    private final Admission admission;
    private final CallContext caller;
    private boolean heard; // the current member has responded; feed thread only
    private volatile @Nullable UpstreamCall present;
    final Set<Watcher> watchers = new LinkedHashSet<>();
    /** The first revision not yet processed; 0 until the member has chosen a start revision. */
    long next;
    /** No event above this revision has been forwarded. */
    long delivered;
    /** Whether a member has confirmed the watcher. */
    boolean confirmed;
    /** Whether clients are waiting for the rest of a fragmented response. */
    boolean midway;
    /** The number of events of revision {@link #next} received so far in an incomplete fragmented response. */
    private int part;
    /** How many of those events the current member has yet to resend. */
    private int repeats;
    /** Whether reading is paused because the feed's only client cannot keep up. */
    boolean stalled;

    /** Starts with one watcher, at that watcher's start revision. */
    Feed(WatchGroup group, Watcher first) {
        this.group = group;
        this.admission = new Admission(() -> group.payer(this), 0, () -> {});
        this.caller = new CallContext(group.kind().metadata(), CallContext.FOREVER, admission);
        this.next = first.from();
        this.delivered = Math.max(0, next - 1);
        watchers.add(first);
    }

    /** Moves a watcher to a stalled feed of its own, which goes on from here, even amid a fragmented response. */
    Feed splitOff(Watcher slow) {
        watchers.remove(slow);
        slow.from(next);
        Feed own = new Feed(group, slow);
        own.stalled = true;
        if (own.next == next) {
            own.delivered = delivered;
            own.part = part;
            own.midway = midway;
        }
        return own;
    }

    /** The permit of the response that is being forwarded. Feed thread only. */
    @Nullable
    Permit permit() {
        return admission.response();
    }

    /** Whether a watcher that has seen everything before this revision can join without missing events. */
    boolean serves(long from) {
        return confirmed && !midway && !stalled && from > delivered;
    }

    /** Called when another member starts sending all events from {@link #next}. */
    void beginsAnew() {
        repeats = part;
    }

    /**
     * Advances past a response with events. Returns how many of its leading events a previous member already delivered.
     */
    int advance(WatchResponse response) {
        int count = response.getEventsCount();
        int repeated = Math.min(repeats, count);
        long last = response.getEvents(count - 1).getKv().getModRevision();
        repeats -= repeated;
        if (!response.getFragment()) {
            part = 0;
            next = Math.max(next, last + 1);
        } else if (last == next) {
            part += count - repeated;
        } else {
            part = 0;
            for (int at = count - 1; at >= 0 && response.getEvents(at).getKv().getModRevision() == last; at--) part++;
            next = last;
        }
        if (repeated < count) midway = response.getFragment();
        delivered = Math.max(delivered, last);
        return repeated;
    }

    /**
     * Requests a progress notification, which the member sends after all preceding events. Uses another thread, since
     * sending may block.
     */
    void ask() {
        UpstreamCall call = present;
        if (call != null) Threads.virtual("progress", LOG::error).start(() -> ask(call));
    }

    private static void ask(UpstreamCall call) {
        try {
            call.send(PROGRESS, false);
        } catch (Refused refused) {
            call.cancel(); // the size limit is too small for any request, including a watch
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the feed when it is no longer needed. */
    void end() {
        caller.leave();
    }

    @Override
    public void run() {
        long pause = PAUSE_NANOS_MIN;
        try {
            while (group.has(this)) {
                if (!group.awaitClient(this)) {
                    admission.releaseResponse();
                    continue;
                }
                heard = false;
                Status end = follow();
                if (end == null) continue;
                if (isFinal(end)) {
                    group.fail(this, end);
                    return;
                }
                pause = heard ? PAUSE_NANOS_MIN : Math.min(2 * pause, PAUSE_NANOS_MAX);
                TimeUnit.NANOSECONDS.sleep(pause);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error unexpected) { // otherwise the clients would wait forever
            LOG.atError().setCause(unexpected).log("an upstream watcher failed; its clients must watch again");
            group.fail(this, Refused.BROKEN);
        } finally {
            admission.close();
            group.ended(this);
        }
    }

    /** Whether retrying on another member would not help. */
    private boolean isFinal(Status end) {
        boolean away = end.ok()
                || end.code() == Code.INTERNAL
                || end.code() == Code.CANCELLED
                || end.code() == Code.UNAVAILABLE;
        return !away
                || (end.code() == Code.UNAVAILABLE
                        && caller.needsLeader()
                        && end.message().equals("etcdserver: no leader"));
    }

    /** Reads from one member. Returns the stream's final status, or null if the feed has given it up. */
    private @Nullable Status follow() throws InterruptedException {
        UpstreamCall call;
        try {
            call = upstreamCall();
        } catch (Refused refused) {
            return caller.gone() ? null : refused.status();
        }
        present = call;
        try {
            // The first response only confirms the watcher. Events follow at once if a permit is prepaid.
            if (!forward(call)) return null;
            for (int length = call.nextLength(); length >= 0; length = call.nextLength()) {
                long until = System.nanoTime() + Admission.PATIENCE_NANOS;
                if (!admission.admit(length, call, until, caller) || !forward(call)) return null;
                admission.releaseResponse();
                if (!group.awaitClient(this)) return null;
            }
            return caller.gone() ? null : call.end();
        } catch (Refused refused) {
            return caller.gone() ? null : refused.status();
        } finally {
            call.cancel();
        }
    }

    /** Forwards the next response, if there is one. Returns false if the feed is no longer needed. */
    private boolean forward(UpstreamCall call) throws Refused, InterruptedException {
        Bytes message = call.take();
        if (message == null) return true;
        heard = true;
        WatchResponse response = Upstream.parsed(WatchResponse.parser(), message);
        if (group.keys().isWhole()) return group.take(this, response, message);
        response = group.keys().inner(response);
        return group.take(this, response, Bytes.of(response.toByteArray()));
    }

    private UpstreamCall upstreamCall() throws Refused, InterruptedException {
        UpstreamCall call = group.upstream().open(WATCH, caller);
        var range = group.kind().range().toBuilder().setStartRevision(group.next(this));
        call.send(Upstream.encoded(WatchRequest.newBuilder().setCreateRequest(range)), false);
        return call;
    }
}
