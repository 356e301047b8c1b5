package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.WatchCancelRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import io.binnacle.sim.world.SimCall.ClientCall;
import io.binnacle.sim.world.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

    private static final int WATCHERS_MAX = 4;

    private final List<WatchLog> logs = new ArrayList<>();

    /** The maximum time this client takes to process a message; 0 for a client that is always fast. */
    private final long slowNanosMax;
    /** Whether it replaces its watchers now and then. */
    private final boolean changes;

    private @Nullable Stream present;

    /** Creates a client with this one watcher, or with changing ones if it is null. */
    WatchClient(Workload workload, @Nullable WatchLog only, long slowNanosMax) {
        super(workload, "watch-client", Long.MAX_VALUE);
        this.slowNanosMax = slowNanosMax;
        this.changes = only == null;
        if (only != null) logs.add(only);
    }

    void open() {
        at++;
        open(current());
    }

    /** Moves its watchers to a host. */
    void open(Host host) {
        if (present != null) present.close();
        ClientLink link = link(host);
        Metadata headers = guest == null && random.nextInt(3) == 0 ? Metadata.of("hasleader", "true") : link.headers;
        Stream stream = new Stream(host);
        present = stream;
        stream.call = host.call(link, Rpc.watch().path(), headers, Long.MAX_VALUE, stream);
        if (stream.call == null) return; // the stream is notified of the failure
        logs.forEach(stream::create);
        if (changes) stream.change();
        after(LIFE_NANOS_MAX, stream::openAnew);
        world.after(1 + random.nextLong(2_000_000_000L), stream::askProgress);
    }

    private record Asked(WatchLog log, WatchCreateRequest request, long nanos) {}

    private final class Stream implements Replies {
        private final Host host;
        private @Nullable ClientCall call;
        private final Access opened;

        /** The requests for watchers that have no response yet, which come in this order. */
        private final ArrayDeque<Asked> asked = new ArrayDeque<>();

        /** The watchers by id. One that a compaction has ended keeps its id, until it is cancelled. */
        private final Map<Long, Asked> taken = new TreeMap<>();

        private final Map<Long, WatchLog> created = new TreeMap<>();
        private final Set<Long> cancelled = new HashSet<>();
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
            this.opened = access(host, WatchRequest.getDefaultInstance());
        }

        void create(WatchLog log) {
            create(log, log.resumed());
        }

        private void create(WatchLog log, WatchCreateRequest request) {
            if (over || !logs.contains(log)) return;
            asked.add(new Asked(log, request, world.now()));
            askedNanos = 0;
            send(WatchRequest.newBuilder().setCreateRequest(request).build());
        }

        /** Adds a watcher, and cancels another if there are enough. */
        void change() {
            if (over || records.stopping()) return;
            if (logs.size() >= WATCHERS_MAX) logs.remove(random.nextInt(logs.size())).mayEnd = true;
            taken.forEach((id, one) -> {
                if (logs.contains(one.log()) || !cancelled.add(id)) return;
                send(WatchRequest.newBuilder()
                        .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                        .build());
            });
            var request = requests.draw(WatchCreateRequest.newBuilder()).build();
            if (!request.getKey().isEmpty()) { // or it would read the keys of faults, too
                WatchLog log = new WatchLog("watch-" + number + "." + records.watches.size(), request);
                log.mayEnd = guest != null;
                logs.add(log);
                records.watches.add(log);
                create(log);
            }
            after(logs.size() < WATCHERS_MAX ? SECOND / 10 : 3 * SECOND, this::change);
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
            boolean hasBegun = guest == null
                    && asked.isEmpty()
                    && cancelled.isEmpty()
                    && !created.isEmpty()
                    && heardRevision >= startRevision;
            if (askedNanos == 0 && records.calm() && readsOn && hasBegun) askedNanos = world.now();
            send(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
            // requests are ignored while a watcher catches up
            long pause = records.calm() ? 100_000_000L : 1_000_000_000L;
            world.after(pause + random.nextLong(3 * pause), this::askProgress);
        }

        void close() {
            if (!over && call != null) call.cancel();
            over = true;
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
            WatchLog log = created.get(id);
            if (response.getCreated()) {
                answered(asked.remove(), response);
            } else if (id == -1 && !response.getCanceled()) {
                askedNanos = 0;
                for (WatchLog one : created.values()) one.add(new WatchLog.Progress(revision));
            } else if (response.getCanceled() && response.getCompactRevision() == 0 && taken.containsKey(id)) {
                created.remove(id);
                Asked ended = taken.remove(id);
                if (!cancelled.remove(id) || !response.getCancelReason().isEmpty()) denied(ended, response);
            } else if (log == null) {
                throw new Violation("watch", "response for watcher " + id + ", which does not exist: " + response);
            } else if (response.getCanceled()) {
                if (response.getCompactRevision() <= log.nextRevision()) {
                    throw new Violation("watch", "a watcher at " + log.nextRevision() + " was cancelled: " + response);
                }
                created.remove(id);
                log.add(new WatchLog.Compacted(response.getCompactRevision()));
                create(log);
            } else if (response.getEventsCount() == 0) {
                log.add(new WatchLog.Progress(revision));
            } else {
                records.completed(ClientKind.WATCHES);
                log.add(new WatchLog.Events(revision, response.getEventsList(), response.getFragment(), world.now()));
                if (guest != null) record(Check.present(taken.get(id))).done(response, world.now());
            }
        }

        private void answered(Asked one, WatchResponse response) {
            WatchCreateRequest request = one.request();
            boolean empty = KeySpan.of(request.getKey(), request.getRangeEnd()).isEmpty();
            boolean invalid = empty || request.getStartRevision() < 0;
            boolean twice = request.getWatchId() != 0 && taken.containsKey(request.getWatchId());
            if (response.getCanceled() && invalid) {
                logs.remove(one.log());
                one.log().mayEnd = true;
            } else if (response.getCanceled() && twice) {
                create(one.log(), request.toBuilder().clearWatchId().build());
            } else if (response.getCanceled()) {
                denied(one, response);
            } else {
                long id = response.getWatchId();
                if (invalid
                        || taken.put(id, one) != null
                        || (request.getWatchId() != 0 && request.getWatchId() != id)) {
                    throw new Violation("watch", "watcher " + id + " was created for " + request);
                }
                created.put(id, one.log());
                long start = request.getStartRevision() == 0
                        ? response.getHeader().getRevision() + 1
                        : request.getStartRevision();
                startRevision = Math.max(startRevision, start);
                one.log().add(new WatchLog.Created(start));
                if (guest != null) record(one).done(response, world.now());
            }
        }

        /** Only a guest's watcher may end without its client's wish. It tries again later. */
        private void denied(Asked one, WatchResponse response) {
            String reason = response.getCancelReason();
            if (guest == null || !reason.startsWith("rpc error")) {
                throw new Violation("watch", "a watcher was cancelled for no reason: " + response);
            }
            Code code = reason.endsWith("permission denied") ? Code.PERMISSION_DENIED : Code.UNAUTHENTICATED;
            record(one).failed(new Status(code, reason), world.now());
            if (code == Code.UNAUTHENTICATED) after(SECOND, this::openAnew);
            after(2 * SECOND, () -> create(one.log()));
        }

        private Operation record(Asked one) {
            Operation operation = new Operation(number, one.request(), one.nanos());
            records.accesses.add(new Access(host.number(), opened.user(), opened.login(), operation));
            return operation;
        }

        @Override
        public void ended(Status status) {
            if (over) return;
            Endings.judge(world, host, Rpc.watch().path(), status);
            if (status.ok()) {
                throw new Violation("watch", "host " + host.number() + " has ended a stream for no reason");
            }
            call = null;
            openAnew();
        }

        void openAnew() {
            if (over) return;
            close();
            world.after(1 + random.nextLong(RETRY_NANOS_MAX), () -> {
                if (present == this) open();
            });
        }
    }
}
