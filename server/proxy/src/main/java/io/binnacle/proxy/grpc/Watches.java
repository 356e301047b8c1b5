package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallReceiver;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** All of the proxy's watchers, grouped by request and caller. Thread-safe and non-blocking. */
final class Watches implements CallHandler {

    private static final int WATCHERS_MAX = 1 << 17;

    /**
     * Identifies watchers that would get the same responses from a member.
     *
     * @param range the watch request, without per-watcher fields
     * @param metadata identifies the caller, so that one user's events do not leak to others
     */
    record Kind(WatchCreateRequest range, Map<String, String> metadata) {}

    private final Upstream upstream;
    private final Keyspace keys;
    private final Semaphore slots = new Semaphore(WATCHERS_MAX);
    private final ConcurrentHashMap<Kind, WatchGroup> groups = new ConcurrentHashMap<>();

    Watches(Upstream upstream, Keyspace keys) {
        this.upstream = upstream;
        this.keys = keys;
    }

    @Override
    public CallReceiver start(Call call) {
        return new WatchStream(this, call);
    }

    /** Limits the total number of watchers across all clients. */
    Semaphore slots() {
        return slots;
    }

    /** Always enables progress notifications, so that the watch can resume from that point on another member. */
    Kind kind(WatchCreateRequest request, Map<String, String> metadata) {
        WatchCreateRequest range = request.toBuilder()
                .clearWatchId()
                .clearStartRevision()
                .setProgressNotify(true)
                .build();
        return new Kind(keys.isWhole() ? range : keys.outer(range), metadata);
    }

    void add(Kind kind, Watcher watcher) {
        groups.compute(kind, (same, old) -> {
            WatchGroup group = old != null ? old : new WatchGroup(upstream, keys, kind, () -> tidy(kind));
            group.add(watcher);
            return group;
        });
    }

    private void tidy(Kind kind) {
        groups.computeIfPresent(kind, (same, group) -> group.isEmpty() ? null : group);
    }

    /** Requests a watcher's progress, which is {@link StreamProgress#reached reported} to its stream. */
    void ask(Kind kind, Watcher watcher) {
        WatchGroup group = groups.get(kind);
        if (group != null) group.ask(watcher);
    }

    /** Removes a watcher and returns the header for the response to its client. */
    ResponseHeader remove(Kind kind, Watcher watcher) {
        WatchGroup group = groups.get(kind);
        return group == null ? ResponseHeader.getDefaultInstance() : group.remove(watcher);
    }

    /** The number of watchers that need no upstream watcher of their own. */
    int shared() {
        return groups.values().stream().mapToInt(WatchGroup::shared).sum();
    }
}
