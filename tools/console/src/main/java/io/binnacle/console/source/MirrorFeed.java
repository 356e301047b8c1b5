package io.binnacle.console.source;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps an {@link IndexMirror} up to date with a cluster, on one thread.
 *
 * <ol>
 *   <li>Start over if the mirror is incomplete, or if the cluster is another one, has gone back or has compacted
 *       revisions that the mirror lacks.
 *   <li>Watch the visible keys from the end of the journal, asking for previous values.
 *   <li>Between batches of events, scan one page of keys. Each page is read at the revision that the watch has reached,
 *       so a compaction cannot overtake even a long scan.
 *   <li>Once the scan is done and the watch has caught up, watch without previous values. Check every few seconds that
 *       the member has a leader.
 *   <li>All along, note the member's revision every second, which tells whether a change arrives late.
 * </ol>
 *
 * <p>The watch never asks for fragments, whose cost to etcd is quadratic in their events. If a response is too large,
 * the feed starts over without the older half of the revisions that it has yet to see.
 */
final class MirrorFeed {
    /** Bounds the watch's start in the past: for each thousand revisions that etcd sends, it reads all later ones. */
    private static final long PAST_REVISIONS_MAX = 20_000;

    private static final long PAST_BYTES_MAX = 128 << 20;
    private static final int RESPONSES_PER_TURN_MAX = 256;
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final long DEMAND_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final WatchRequest PROGRESS = WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ClusterStore store;
    private final FailoverClient connection;
    private final IndexMirror mirror;
    private final ChangeClassifier changes;
    private final Consumer<Change> observer;
    private final Runnable restarted;

    private Scan scan;
    private long clusterId;
    private long sightedNanos;

    /** The newest revision when the scan began. */
    private long began;

    /** Whether the mirror has only a part of a revision, or nothing yet. */
    private boolean torn = true;

    /** The revision after which the changes did not fit into a response, or 0. */
    private long overflowed;

    /** {@code restarted} is run whenever the history that was seen may no longer be the cluster's. */
    MirrorFeed(
            ClusterStore store,
            IndexMirror mirror,
            ChangeClassifier changes,
            Consumer<Change> observer,
            Runnable restarted) {
        this.observer = observer;
        this.store = store;
        this.mirror = mirror;
        this.changes = changes;
        this.restarted = restarted;
        connection = store.connection();
        scan = store.scan(KeyRange.ALL, _ -> true);
    }

    /** Runs until the thread is interrupted, or the keys prove too many. */
    void run() throws InterruptedException {
        while (!Thread.interrupted()) {
            try {
                follow();
            } catch (IOException failure) {
                Problem problem = Problem.of(failure);
                mirror.stall(problem);
                if (problem.kind() == Problem.Kind.UNSUPPORTED) {
                    mirror.restart(0, 0);
                    return;
                }
                Thread.sleep(RETRY);
            }
        }
    }

    /** Whether the watch must bring previous values, because the index cannot tell them yet. */
    private boolean catchingUp() {
        return !scan.done() || mirror.journal().last() < began;
    }

    private void follow() throws IOException, InterruptedException {
        ResponseHeader header = store.header();
        if (torn
                || header.getClusterId() != clusterId
                || header.getRevision() < mirror.revision()
                || !store.holds(mirror.journal().last())) {
            restart(header);
        }
        boolean withPrevious = catchingUp();
        var keys = ClusterStore.request(store.visible(KeyRange.ALL), 0);
        Client client = connection.client();
        try (var watch = client.stream(Rpc.watch(), false, connection.cluster().callNanos(), Client.FOREVER)) {
            watch.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(keys.getKey())
                            .setRangeEnd(keys.getRangeEnd())
                            .setStartRevision(mirror.journal().last() + 1)
                            .setPrevKv(withPrevious))
                    .build());
            mirror.stall(null);
            for (long checked = System.nanoTime(); catchingUp() == withPrevious; ) {

                turn(watch, withPrevious);
                if (withPrevious || System.nanoTime() - checked < CHECK_NANOS) continue;
                checkLeader(client);
                checked = System.nanoTime();
            }
        } catch (RpcFailure failure) {
            if (Scan.isTooLarge(failure)) {
                overflowed = mirror.journal().last();
                torn = true;
                return;
            }
            connection.leave(client);
            throw connection.problem(failure);
        }
    }

    private void restart(ResponseHeader header) throws Problem {
        store.survey(changes.decoder().survey(), 0);
        long retained = Math.max(0, header.getRevision() - store.oldest());
        StatusResponse status = store.status();
        double share = status == null ? 1 : (double) PAST_BYTES_MAX / Math.max(PAST_BYTES_MAX, status.getDbSizeInUse());
        torn = true;
        clusterId = header.getClusterId();
        began = header.getRevision();
        scan = store.scan(KeyRange.ALL, _ -> true);
        long past = Math.min(PAST_REVISIONS_MAX, (long) (retained * share));
        if (overflowed > 0) past = Math.clamp((began - overflowed) / 2, 0, past);
        overflowed = 0;
        mirror.clock().clear();
        sight();
        mirror.restart(began, began - past);
        torn = false;
        restarted.run();
    }

    /** The revision of a member without a leader says nothing about the cluster's. */
    private void sight() throws Problem {
        sightedNanos = System.nanoTime();
        Instant asked = Instant.now();
        StatusResponse status = store.status();
        if (status != null && status.getLeader() == 0) return;
        long revision = status == null ? store.newest() : status.getHeader().getRevision();
        mirror.clock().saw(revision, asked, Instant.now());
    }

    /** A member that is cut off answers with old keys for ever. */
    private void checkLeader(Client client) throws Problem, InterruptedException {
        StatusResponse status = store.status();
        if (status == null || status.getLeader() != 0) {
            mirror.stall(null);
            return;
        }
        mirror.stall(
                new Problem(Problem.Kind.UNAVAILABLE, "the member has no leader, so what it shows may be out of date"));
        connection.seekLeader(client);
    }

    private void turn(Client.Stream<WatchRequest, WatchResponse> watch, boolean withPrevious)
            throws IOException, RpcFailure, InterruptedException {
        boolean due = System.nanoTime() - sightedNanos >= RETRY.toNanos();
        if (due) sight();
        // No event tells of the revisions that changed only keys outside the prefix.
        boolean partial = !store.prefix().isEmpty();
        if (partial && (mirror.takeDemand() || due)) watch.send(PROGRESS);
        long waitNanos = !scan.done() ? 0 : partial ? DEMAND_NANOS : RETRY.toNanos();
        for (int count = 0; count < RESPONSES_PER_TURN_MAX && watch.await(count == 0 ? waitNanos : 0); count++) {
            WatchResponse response = watch.next();
            if (response == null || response.getCanceled()) {
                String reason = response == null ? "" : response.getCancelReason();
                throw new RpcFailure(Code.UNAVAILABLE, reason.isEmpty() ? "the member ended the watch" : reason);
            }
            take(response, withPrevious);
        }
        if (scan.done()) return;
        List<KeyValue> page = scan.next(mirror.revision());
        torn = true;
        mirror.load(page);
        torn = false;
        scan.tell(mirror.progress());
        if (scan.done()) mirror.complete();
    }

    private void take(WatchResponse response, boolean withPrevious) throws Problem {
        if (response.getEventsCount() == 0) {
            if (!response.getCreated()) mirror.reached(response.getHeader().getRevision());
            return;
        }
        torn = true;
        Instant now = Instant.now();
        for (Event event : response.getEventsList()) {
            KeyValue pair = ClusterStore.pair(event.getKv());
            if (pair.key().isEmpty()) continue; // the record that bumps a revision
            boolean delete = event.getType() == Event.EventType.DELETE;
            boolean present = pair.modRevision() > began;
            Stat before = Stat.absent(pair.key());
            if (event.hasPrevKv()) before = Stat.of(ClusterStore.pair(event.getPrevKv()));
            if (!withPrevious && pair.version() != 1) before = mirror.stat(pair.key());
            boolean fresh = mirror.clock().isFresh(pair.modRevision(), now);
            Change change = fresh ? changes.ofPresent(delete, pair, now) : changes.ofPast(delete, pair);
            observer.accept(change);
            mirror.add(change.edit(before), present && scan.passed(pair.key()));
        }
        torn = false;
        mirror.reached(response.getEventsList().getLast().getKv().getModRevision());
    }
}
