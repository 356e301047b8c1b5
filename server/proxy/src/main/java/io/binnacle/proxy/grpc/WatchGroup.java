package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Bytes;
import io.binnacle.base.Threads;
import io.binnacle.rpc.Status;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watchers of one range, which share one {@link Feed} where possible. A watcher that starts behind that feed or
 * cannot keep up gets its own feed until it catches up, then joins the others. Guarded by its own monitor, which is
 * never held while blocking.
 */
final class WatchGroup {

    private static final Logger LOG = LoggerFactory.getLogger(WatchGroup.class);

    private final Upstream upstream;
    private final Keyspace keys;
    private final Watches.Kind kind;
    private final Runnable changed;
    private final Set<Feed> feeds = new HashSet<>();
    private @Nullable Feed main;
    private ResponseHeader header = ResponseHeader.getDefaultInstance();

    /** {@code changed} is called when a feed ends, without holding the group's monitor. */
    WatchGroup(Upstream upstream, Keyspace keys, Watches.Kind kind, Runnable changed) {
        this.upstream = upstream;
        this.keys = keys;
        this.kind = kind;
        this.changed = changed;
    }

    Upstream upstream() {
        return upstream;
    }

    Keyspace keys() {
        return keys;
    }

    Watches.Kind kind() {
        return kind;
    }

    synchronized boolean isEmpty() {
        return feeds.isEmpty();
    }

    /** The number of watchers beyond one for each feed. */
    synchronized int shared() {
        return feeds.stream().mapToInt(feed -> feed.watchers.size() - 1).sum();
    }

    /** Adds a watcher. One with no start revision gets it from a member, so that it sees no earlier events. */
    synchronized void add(Watcher watcher) {
        if (watcher.from() > 0 && main != null && main.serves(watcher.from())) {
            main.watchers.add(watcher);
            watcher.confirm(Upstream.encoded(
                    WatchResponse.newBuilder().setHeader(header).setCreated(true)));
        } else {
            begin(new Feed(this, watcher));
        }
    }

    /**
     * Requests a watcher's progress, which is reported as soon as it is known. The client retries if that takes too
     * long.
     */
    synchronized void ask(Watcher watcher) {
        watcher.ask();
        for (Feed feed : feeds) {
            if (feed.watchers.contains(watcher)) feed.ask();
        }
    }

    private void begin(Feed feed) {
        feeds.add(feed);
        Threads.virtual("feed", LOG::error).start(feed);
    }

    /** Removes a watcher and returns the header for the response to its client. */
    synchronized ResponseHeader remove(Watcher watcher) {
        for (Feed feed : List.copyOf(feeds)) {
            if (feed.watchers.remove(watcher) && feed.watchers.isEmpty()) drop(feed);
        }
        return header;
    }

    private void drop(Feed feed) {
        feeds.remove(feed);
        if (main == feed) main = null;
        feed.end();
    }

    /** The revision at which a feed resumes on another member. */
    synchronized long next(Feed feed) {
        return feed.next;
    }

    /** Handles a member's response. Returns false if the feed is no longer needed. */
    synchronized boolean take(Feed feed, WatchResponse response, Bytes encoded) {
        if (!feeds.contains(feed)) return false;
        header = response.getHeader();
        if (response.getCanceled()) {
            cancel(feed, response, encoded);
            return false;
        }
        if (response.getCreated()) {
            if (feed.next == 0) {
                feed.delivered = header.getRevision();
                feed.next = feed.delivered + 1;
            }
            feed.beginsAnew();
            feed.confirmed = true;
            for (Watcher watcher : feed.watchers) watcher.confirm(encoded);
            if (feed.watchers.stream().anyMatch(Watcher::isAsked)) feed.ask(); // asked before the call was open
        } else if (response.getEventsCount() == 0) {
            feed.next = Math.max(feed.next, header.getRevision() + 1);
            for (Watcher watcher : feed.watchers) watcher.progress(response, encoded);
        } else {
            splitOffSlow(feed);
            pass(feed, response, encoded);
        }
        return settle(feed);
    }

    /**
     * Forwards events, skipping those already delivered by a member that failed partway through a fragmented response.
     */
    private static void pass(Feed feed, WatchResponse response, Bytes encoded) {
        int repeated = feed.advance(response);
        if (repeated == response.getEventsCount()) return;
        WatchResponse news = response;
        Bytes bytes = encoded;
        if (repeated > 0) {
            List<Event> events = response.getEventsList();
            news = response.toBuilder()
                    .clearEvents()
                    .addAllEvents(events.subList(repeated, events.size()))
                    .build();
            bytes = Bytes.of(news.toByteArray());
        }
        for (Watcher watcher : feed.watchers) watcher.events(news, bytes, feed.permit());
    }

    /**
     * Cancels the feed's watchers. After a compaction, those that need no compacted revisions continue on their own
     * feeds.
     */
    private void cancel(Feed feed, WatchResponse response, Bytes encoded) {
        List<Watcher> watchers = List.copyOf(feed.watchers);
        drop(feed);
        for (Watcher watcher : watchers) {
            watcher.from(feed.next);
            if (response.getCompactRevision() > 0 && watcher.from() >= response.getCompactRevision()) {
                begin(new Feed(this, watcher));
            } else {
                watcher.cancel(response, encoded);
            }
        }
    }

    /** Gives slow clients feeds of their own, so that they neither delay the others nor collect events. */
    private void splitOffSlow(Feed feed) {
        for (Watcher slow : feed.watchers.stream().filter(Watcher::isSlow).toList()) {
            if (feed.watchers.size() > 1) begin(feed.splitOff(slow));
        }
    }

    /** Merges feeds where possible, and stalls one whose only client is slow. Returns false if it is merged or gone. */
    private boolean settle(Feed feed) {
        if (!feeds.contains(feed)) return false;
        if (main == null || main.stalled) {
            if (feed.confirmed && !feed.midway) main = feed;
        } else if (main != feed && !feed.midway && feed.next > 0 && main.serves(feed.next)) {
            for (Watcher watcher : feed.watchers) watcher.from(feed.next);
            main.watchers.addAll(feed.watchers);
            if (feed.watchers.stream().anyMatch(Watcher::isAsked)) main.ask();
            drop(feed);
            return false;
        }
        feed.stalled =
                feed.watchers.size() == 1 && feed.watchers.iterator().next().isSlow();
        return true;
    }

    /** The connection that a feed's responses count against; null if they are for several watchers. */
    synchronized @Nullable String payer(Feed feed) {
        return feed.watchers.size() == 1 ? feed.watchers.iterator().next().client() : null;
    }

    synchronized boolean has(Feed feed) {
        return feeds.contains(feed);
    }

    /**
     * Blocks while a feed's only client is not reading. Returns false if the feed is no longer needed, or if the client
     * has had no room for {@link Admission#PATIENCE_NANOS}.
     */
    boolean awaitClient(Feed feed) throws InterruptedException {
        while (true) {
            Watcher slow;
            synchronized (this) {
                if (!feeds.contains(feed)) return false;
                if (!feed.stalled) return true;
                slow = feed.watchers.iterator().next();
            }
            if (!slow.awaitRoom(Admission.PATIENCE_NANOS)) return false;
            synchronized (this) {
                feed.stalled = false;
                if (!settle(feed)) return false;
            }
        }
    }

    /** Fails a feed's watchers when no member can serve them. */
    synchronized void fail(Feed feed, Status status) {
        if (!feeds.contains(feed)) return;
        List<Watcher> watchers = List.copyOf(feed.watchers);
        drop(feed);
        for (Watcher watcher : watchers) watcher.fail(status);
    }

    /** Called when a feed's thread exits. */
    void ended(Feed feed) {
        synchronized (this) {
            if (feeds.contains(feed)) drop(feed);
        }
        changed.run();
    }
}
