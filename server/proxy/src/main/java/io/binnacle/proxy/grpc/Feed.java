package io.binnacle.proxy.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One watcher at a member, for one or many watchers of clients. Its thread reads what the member says and begins anew
 * at another one when the connection is lost. What others see of it is guarded by the group.
 */
final class Feed implements Runnable {

    private static final String WATCH = "/etcdserverpb.Watch/Watch";
    private static final Bytes PROGRESS = Bytes.of(WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build()
            .toByteArray());
    private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
    /** Clients begin anew, from what they have heard. */
    private static final Status BROKEN = new Status(Code.UNAVAILABLE, "the proxy can't go on with this stream");

    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final WatchGroup group;
    private final Caller caller;
    private boolean heard; // from the present member; of the feed's own thread
    private volatile @Nullable Onward present;
    final Set<Watcher> watchers = new LinkedHashSet<>();
    /** The first revision that was not looked at; 0 while that is the member's choice. */
    long next;
    /** No event of a revision above this one has been passed on. */
    long delivered;
    /** Whether a member has taken the watcher on. */
    boolean confirmed;
    /** Whether clients wait for the rest of a response. */
    boolean midway;
    /** Events of revision {@link #next} that came before the rest of their response. */
    private int part;
    /** How many of those the present member has yet to repeat. */
    private int repeats;
    /** Whether the only client takes less than it is sent, so that nothing is read for it. */
    boolean stalled;

    /** Begins with one watcher, where that wants to begin. */
    Feed(WatchGroup group, Watcher first) {
        this.group = group;
        this.caller = new Caller(group.metadata(), Caller.FOREVER);
        this.next = first.from();
        this.delivered = Math.max(0, next - 1);
        watchers.add(first);
    }

    /** Whether a watcher that has seen everything below a revision misses nothing here. */
    boolean serves(long from) {
        return confirmed && !midway && !stalled && from > delivered;
    }

    /** Another member begins to tell of everything from {@link #next} on. */
    void beginsAnew() {
        repeats = part;
    }

    /** Notes how far a response with events leads; how many of its first events an earlier member has told already. */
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
     * Has the member say how far it is, once it has said everything up to there. Another thread asks, since that may
     * block.
     */
    void ask() {
        Onward call = present;
        if (call != null) Thread.ofVirtual().name("progress").start(() -> ask(call));
    }

    private static void ask(Onward call) {
        try {
            call.send(PROGRESS, false);
        } catch (Refused refused) {
            call.cancel(); // a limit that no request can keep, so no watcher either
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Nobody needs it any more. */
    void end() {
        caller.leave();
    }

    @Override
    public void run() {
        long pause = PAUSE_NANOS_MIN;
        try {
            while (group.awaitClient(this)) {
                heard = false;
                Status end = follow();
                if (end == null) return;
                if (isFinal(end)) {
                    group.fail(this, end);
                    return;
                }
                pause = heard ? PAUSE_NANOS_MIN : Math.min(2 * pause, PAUSE_NANOS_MAX);
                TimeUnit.NANOSECONDS.sleep(pause);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error unexpected) { // the clients would wait for ever
            LOG.atError().setCause(unexpected).log("a watcher at a member has failed; its clients begin anew");
            group.fail(this, BROKEN);
        } finally {
            group.ended(this);
        }
    }

    /** Whether no other member would do better. */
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

    /** Reads from one member; how that ended, or null if nobody is left to read for. */
    private @Nullable Status follow() throws InterruptedException {
        Onward call;
        try {
            call = upstreamCall();
        } catch (Refused refused) {
            return caller.gone() ? null : refused.status();
        }
        present = call;
        try {
            for (Bytes message = call.take(); message != null; message = call.take()) {
                heard = true;
                WatchResponse response =
                        WatchResponse.parser().parseFrom(message.array(), message.offset(), message.length());
                Bytes encoded = message;
                if (!group.keys().isWhole()) {
                    response = group.keys().inner(response);
                    encoded = Bytes.of(response.toByteArray());
                }
                if (!group.take(this, response, encoded) || !group.awaitClient(this)) return null;
            }
            return caller.gone() ? null : call.end();
        } catch (InvalidProtocolBufferException malformed) {
            return Refused.malformed(malformed).status();
        } finally {
            call.cancel();
        }
    }

    private Onward upstreamCall() throws Refused, InterruptedException {
        Onward call = group.upstream().open(WATCH, caller);
        WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(group.range().toBuilder().setStartRevision(group.next(this)))
                .build();
        call.send(Bytes.of(request.toByteArray()), false);
        return call;
    }
}
