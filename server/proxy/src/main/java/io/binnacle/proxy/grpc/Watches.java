package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallReceiver;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** All watchers of the proxy, by what they watch and for whom. Any thread; does not block. */
final class Watches implements CallHandler {

    private static final int WATCHERS_MAX = 1 << 17;

    /**
     * Watchers that a member would tell the same.
     *
     * @param range what is asked for, but for what each watcher has of its own
     * @param metadata who asks: what one user may see is not for others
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

    /** Bound the watchers of all clients. */
    Semaphore slots() {
        return slots;
    }

    /** Members always tell how far they are, so that another one can be asked to go on from there. */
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
            WatchGroup group =
                    old != null ? old : new WatchGroup(upstream, keys, kind.range(), kind.metadata(), () -> tidy(kind));
            group.add(watcher);
            return group;
        });
    }

    private void tidy(Kind kind) {
        groups.computeIfPresent(kind, (same, group) -> group.isEmpty() ? null : group);
    }

    /** Has the watcher's stream {@link Watcher.Owner#reached told} how far it is. */
    void ask(Kind kind, Watcher watcher) {
        WatchGroup group = groups.get(kind);
        if (group != null) group.ask(watcher);
    }

    /** The header of the answer to the watcher's client. */
    ResponseHeader remove(Kind kind, Watcher watcher) {
        WatchGroup group = groups.get(kind);
        return group == null ? ResponseHeader.getDefaultInstance() : group.remove(watcher);
    }

    /** Watchers that do without one of their own at a member. */
    int shared() {
        int shared = 0;
        for (WatchGroup group : groups.values()) {
            int[] counts = group.counts();
            shared += counts[0] - counts[1];
        }
        return shared;
    }
}
