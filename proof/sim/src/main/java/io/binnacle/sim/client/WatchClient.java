package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Bytes;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.ClientCall;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import io.binnacle.sim.world.Violation;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A client with several watchers on one stream. If the stream breaks, it opens another and resumes where it left off.
 */
final class WatchClient extends Client {

    private static final long RETRY_NANOS_MAX = 400_000_000L;
    private static final long LIFE_NANOS_MAX = 20_000_000_000L;
    /**
     * How long progress requests may go unanswered in the absence of faults. No notification is sent while any watcher
     * is behind.
     */
    private static final long PROGRESS_NANOS_MAX = 6_000_000_000L;

    private final List<WatchLog> logs;
    /** The maximum time this client takes to process a message; 0 for a client that is always fast. */
    private final long slowNanosMax;
    /** Whether its watchers start at the beginning of the history rather than at the current revision. */
    private final boolean fromBeginning;

    WatchClient(Workload workload, List<WatchLog> logs, long slowNanosMax, boolean fromBeginning) {
        super(workload, "watch-client", Long.MAX_VALUE);
        this.logs = List.copyOf(logs);
        this.slowNanosMax = slowNanosMax;
        this.fromBeginning = fromBeginning;
    }

    void open() {
        Host host = current();
        at++;
        Metadata headers = random.nextInt(3) == 0 ? Metadata.of("hasleader", "true") : Metadata.EMPTY;
        Stream stream = new Stream(host);
        stream.call = host.call(addresses.link(number, host), Rpc.watch().path(), headers, Long.MAX_VALUE, stream);
        if (stream.call == null) return; // the stream is notified of the failure
        logs.forEach(stream::create);
        if (!records.stopping()) world.after(1 + random.nextLong(LIFE_NANOS_MAX), stream::leave);
        world.after(1 + random.nextLong(2_000_000_000L), stream::askProgress);
    }

    /** The revision from which a watcher goes on; 0 for the current one. */
    private long wanted(WatchLog log) {
        return log.nextRevision() == 0 && fromBeginning ? 1 : log.nextRevision();
    }

    private final class Stream implements Replies {
        private final Host host;
        private @Nullable ClientCall call;
        /** Keyed by client-chosen watch id. Ids are never reused, because a compacted watcher's id stays taken. */
        private final Map<Long, WatchLog> asked = new HashMap<>();

        private final Set<WatchLog> created = new LinkedHashSet<>();
        private long lastId;
        private boolean over;
        /** Since when progress requests have gone unanswered in the fault-free phase; 0 if none is pending. */
        private long askedNanos;
        /**
         * The highest start revision among the watchers. As in etcd, a member sends the stream no progress until it
         * reaches that revision.
         */
        private long startRevision;

        private long heardRevision;

        Stream(Host host) {
            this.host = host;
        }

        void create(WatchLog log) {
            int place = logs.indexOf(log);
            asked.put(++lastId, log);
            WatchCreateRequest.Builder create = log.request().toBuilder()
                    .setWatchId(lastId)
                    .setStartRevision(wanted(log))
                    .setProgressNotify(place % 2 == 0)
                    .setFragment(place % 3 == 2);
            send(WatchRequest.newBuilder().setCreateRequest(create).build());
        }

        private void send(WatchRequest request) {
            if (call != null) call.send(Bytes.of(request.toByteArray()));
        }

        void askProgress() {
            if (over) return;
            if (askedNanos != 0 && world.now() - askedNanos > PROGRESS_NANOS_MAX) {
                throw new Violation(
                        "watch",
                        "host " + host.number() + " left client " + number + " without a progress notification for "
                                + (world.now() - askedNanos) / 1_000_000 + " ms after its request");
            }
            boolean readsOn = slowNanosMax == 0 || records.stopping();
            boolean hasBegun = !created.isEmpty() && heardRevision >= startRevision;
            if (askedNanos == 0 && records.calm() && readsOn && hasBegun) askedNanos = world.now();
            send(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
            // requests are ignored while a watcher catches up
            long pause = records.calm() ? 100_000_000L : 1_000_000_000L;
            world.after(pause + random.nextLong(3 * pause), this::askProgress);
        }

        /** Cancels the stream from the client side. */
        void leave() {
            if (over || records.stopping()) return;
            if (call != null) call.cancel();
            openAnew();
        }

        @Override
        public long message(Bytes message) {
            if (over) return 0;
            hear(Replies.parse(message, WatchResponse.parser()));
            return slowNanosMax == 0 || records.stopping() || random.nextInt(4) > 0 ? 0 : random.nextLong(slowNanosMax);
        }

        private void hear(WatchResponse response) {
            long revision = response.getHeader().getRevision();
            long id = response.getWatchId();
            heardRevision = Math.max(heardRevision, revision);
            WatchLog log = asked.get(id);
            if (id == -1 && !response.getCanceled()) {
                askedNanos = 0;
                for (WatchLog one : created) one.add(new WatchLog.Progress(revision));
                return;
            }
            if (log == null) {
                throw new Violation("watch", "response for a watcher that was never requested: " + response);
            }
            if (response.getCreated() && !response.getCanceled()) {
                long wanted = wanted(log);
                created.add(log);
                long start = wanted == 0 ? revision + 1 : wanted;
                startRevision = Math.max(startRevision, start);
                log.add(new WatchLog.Created(start));
            } else if (!created.contains(log)) {
                throw new Violation("watch", "response for watcher " + id + ", which was not created: " + response);
            } else if (response.getCanceled()) {
                created.remove(log);
                if (response.getCompactRevision() == 0) {
                    throw new Violation("watch", "a watcher was cancelled for no reason: " + response);
                }
                log.add(new WatchLog.Compacted(response.getCompactRevision()));
                create(log);
            } else if (response.getEventsCount() == 0) {
                log.add(new WatchLog.Progress(revision));
            } else {
                records.completed(ClientKind.WATCHES);
                log.add(new WatchLog.Events(revision, response.getEventsList(), response.getFragment(), world.now()));
            }
        }

        @Override
        public void ended(Status status) {
            if (over) return;
            Endings.judge(world, host, Rpc.watch().path(), status);
            if (status.ok()) {
                throw new Violation("watch", "host " + host.number() + " has ended a stream for no reason");
            }
            openAnew();
        }

        private void openAnew() {
            over = true;
            world.after(1 + random.nextLong(RETRY_NANOS_MAX), WatchClient.this::open);
        }
    }
}
