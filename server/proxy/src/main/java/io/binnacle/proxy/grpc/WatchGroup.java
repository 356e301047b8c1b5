package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The watchers of one range, which share one {@link Feed} as far as they can. Who comes from further back than that one
 * is, or takes less than is sent, has a feed of its own until it has caught up; then it joins the others. Guarded by
 * itself; nothing waits in here.
 */
final class WatchGroup {

    private final Upstream upstream;
    private final Keyspace keys;
    private final WatchCreateRequest range;
    private final Map<String, String> metadata;
    private final Runnable changed;
    private final Set<Feed> feeds = new HashSet<>();
    private @Nullable Feed main;
    private ResponseHeader header = ResponseHeader.getDefaultInstance();

    /**
     * A group without watchers.
     *
     * @param range what members are asked for, but for the first revision
     * @param changed told when a feed has ended, without the group's monitor
     */
    WatchGroup(
            Upstream upstream,
            Keyspace keys,
            WatchCreateRequest range,
            Map<String, String> metadata,
            Runnable changed) {
        this.upstream = upstream;
        this.keys = keys;
        this.range = range;
        this.metadata = metadata;
        this.changed = changed;
    }

    Upstream upstream() {
        return upstream;
    }

    Keyspace keys() {
        return keys;
    }

    WatchCreateRequest range() {
        return range;
    }

    Map<String, String> metadata() {
        return metadata;
    }

    synchronized boolean isEmpty() {
        return feeds.isEmpty();
    }

    /** Watchers and feeds that there are. */
    synchronized int[] counts() {
        return new int[] {feeds.stream().mapToInt(feed -> feed.watchers.size()).sum(), feeds.size()};
    }

    /**
     * Serves another one. Who begins with what comes gets its place from a member, so that it sees nothing from before.
     */
    synchronized void add(Watcher watcher) {
        if (watcher.from() > 0 && main != null && main.serves(watcher.from())) {
            main.watchers.add(watcher);
            watcher.confirm(Bytes.of(WatchResponse.newBuilder()
                    .setHeader(header)
                    .setCreated(true)
                    .build()
                    .toByteArray()));
        } else {
            begin(new Feed(this, watcher));
        }
    }

    /** Has a watcher say how far it is, as soon as that is known; if it takes too long its client asks again. */
    synchronized void ask(Watcher watcher) {
        watcher.ask();
        for (Feed feed : feeds) {
            if (feed.watchers.contains(watcher)) feed.ask();
        }
    }

    private void begin(Feed feed) {
        feeds.add(feed);
        Thread.ofVirtual().name("feed").start(feed);
    }

    /** Serves one no more; the header of the answer to its client. */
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

    /** Where a feed goes on at another member. */
    synchronized long next(Feed feed) {
        return feed.next;
    }

    /** Takes what a member says; false if the feed is not needed any more. */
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
        } else if (response.getEventsCount() == 0) {
            feed.next = Math.max(feed.next, header.getRevision() + 1);
            for (Watcher watcher : feed.watchers) watcher.progress(response, encoded);
        } else {
            pass(feed, response, encoded);
        }
        return settle(feed);
    }

    /** Passes events on, without those that came from a member which was lost before the rest of their response. */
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
        for (Watcher watcher : feed.watchers) watcher.events(news, bytes);
    }

    /** Who wants only what is not compacted goes on with a feed of its own. */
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

    /**
     * Sees to it that there are as few feeds as can be and that no client waits for a slow one; false if this feed is
     * not needed any more.
     */
    private boolean settle(Feed feed) {
        if (!feeds.contains(feed)) return false;
        if (feed.midway) return true;
        if (main == null || main.stalled) {
            if (feed.confirmed) main = feed;
        } else if (main != feed && feed.next > 0 && main.serves(feed.next)) {
            for (Watcher watcher : feed.watchers) watcher.from(feed.next);
            main.watchers.addAll(feed.watchers);
            if (feed.watchers.stream().anyMatch(Watcher::isAsked)) main.ask();
            drop(feed);
            return false;
        }
        List<Watcher> slow = new ArrayList<>();
        for (Watcher watcher : feed.watchers) {
            if (watcher.isSlow()) slow.add(watcher);
        }
        for (Watcher watcher : slow) {
            if (feed.watchers.size() == 1) {
                feed.stalled = true;
                break;
            }
            feed.watchers.remove(watcher);
            watcher.from(feed.next);
            Feed own = new Feed(this, watcher);
            own.stalled = true;
            begin(own);
        }
        return true;
    }

    /** Waits while the only client of a feed takes nothing; false if the feed is not needed any more. */
    boolean awaitClient(Feed feed) throws InterruptedException {
        while (true) {
            Watcher slow;
            synchronized (this) {
                if (!feeds.contains(feed)) return false;
                if (!feed.stalled) return true;
                slow = feed.watchers.iterator().next();
            }
            slow.awaitRoom();
            synchronized (this) {
                feed.stalled = false;
                if (!settle(feed)) return false;
            }
        }
    }

    /** No member will do. */
    synchronized void fail(Feed feed, Status status) {
        if (!feeds.contains(feed)) return;
        List<Watcher> watchers = List.copyOf(feed.watchers);
        drop(feed);
        for (Watcher watcher : watchers) watcher.fail(status);
    }

    /** A feed's thread ends. */
    void ended(Feed feed) {
        synchronized (this) {
            if (feeds.contains(feed)) drop(feed);
        }
        changed.run();
    }
}
