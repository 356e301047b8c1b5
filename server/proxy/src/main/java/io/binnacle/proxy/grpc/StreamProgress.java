package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchResponse;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers one watch stream's progress requests. A client resumes after the revision that it was told last, so an answer
 * must be neither ahead of a watcher nor behind what it was sent. The watchers' feeds run apart, so one revision may
 * not suit them all. Each watcher then gets a notification of its own. Thread-safe.
 */
final class StreamProgress {

    private static final long ALL_WATCHERS = -1;

    private final Consumer<WatchResponse.Builder> client;

    // Guarded by this. Watchers are named by their ids.
    private final Set<Long> unheard = new HashSet<>();
    /** The watchers that have reported, and were sent nothing since. */
    private final Map<Long, ResponseHeader> heard = new LinkedHashMap<>();

    private @Nullable ResponseHeader slowest;
    /** Whether the stream has a watcher that was not asked. */
    private boolean grown;

    private long sentRevision;

    /** {@code client} must not block, and must keep the order with the watchers' own responses. */
    StreamProgress(Consumer<WatchResponse.Builder> client) {
        this.client = client;
    }

    /** Begins a request, in place of any that is unanswered. */
    synchronized void asked(Collection<Long> watchers) {
        unheard.clear();
        unheard.addAll(watchers);
        heard.clear();
        slowest = null;
        grown = false;
    }

    synchronized void added() {
        grown = true;
    }

    synchronized void removed(long watcher) {
        heard.remove(watcher);
        if (unheard.remove(watcher) && unheard.isEmpty()) answer();
    }

    /** Call before a watcher is sent events or a notification up to this revision. */
    synchronized void sends(long watcher, long revision) {
        heard.remove(watcher);
        sentRevision = Math.max(sentRevision, revision);
    }

    /** A watcher has been sent all events up to the header's revision, and none beyond it. */
    synchronized void reached(long watcher, ResponseHeader header) {
        if (!unheard.remove(watcher)) return;
        heard.put(watcher, header);
        if (slowest == null || header.getRevision() < slowest.getRevision()) slowest = header;
        if (unheard.isEmpty()) answer();
    }

    private void answer() {
        if (slowest != null && !grown && slowest.getRevision() >= sentRevision) {
            send(ALL_WATCHERS, slowest);
        } else {
            heard.forEach(this::send);
        }
        heard.clear();
    }

    private void send(long watcher, ResponseHeader header) {
        sentRevision = Math.max(sentRevision, header.getRevision());
        client.accept(WatchResponse.newBuilder().setHeader(header).setWatchId(watcher));
    }
}
