package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.putOp;
import static io.binnacle.sim.Script.SECOND;
import static io.binnacle.sim.Watching.since;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Regression tests for watchers that missed events, received them twice or too early, or could not start, as reported
 * in etcd's issue tracker.
 */
class KnownWatchFaultsTest {

    private static WatchCreateRequest on(String key, long from) {
        return since(key, from).toBuilder().setProgressNotify(true).build();
    }

    private static WatchCreateRequest onAll(long from) {
        return on("a", from).toBuilder().setRangeEnd(Script.utf8("z")).build();
    }

    private static List<Long> revisions(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    private static void reconnectBySnapshot(Script script, Host host) {
        int before = script.net.snapshots();
        script.isolate(host, false);
        script.until("a snapshot has come", () -> script.net.snapshots() > before);
    }

    /** Asserts that no event arrives after a progress notification that covers it. */
    private static void progressIsHonest(Watching watching) {
        long told = 0;
        long heard = 0;
        for (WatchResponse response : watching.heard) {
            if (response.getCreated() || response.getCanceled()) continue;
            if (response.getEventsCount() == 0) {
                told = Math.max(told, response.getHeader().getRevision());
                assertThat(response.getHeader().getRevision())
                        .as("progress behind events")
                        .isGreaterThanOrEqualTo(heard);
            }
            for (Event event : response.getEventsList()) {
                assertThat(event.getKv().getModRevision())
                        .as("an event after progress %d", told)
                        .isGreaterThan(told);
                heard = Math.max(heard, event.getKv().getModRevision());
            }
        }
    }

    /** Known etcd bug: a requested progress notification did not wait for the events before it. */
    @Test
    void progressThatIsAskedForIsNeitherAheadOfEventsNorBehindThem() throws Exception {
        Script script = new Script(11, 3, 10_000);
        for (Host host : script.hosts) {
            long first = script.get(script.leader(), "a").getHeader().getRevision() + 1;
            Watching watching = script.watch(host, 2, onAll(first));
            watching.busyNanos = 3_000_000;
            for (int put = 0; put < 60; put++) {
                watching.askProgress();
                script.put(script.leader(), "k" + put % 3, "v" + put);
                watching.askProgress();
            }
            script.until("all is heard", () -> watching.events().size() == 60);
            watching.askProgress();
            script.until(
                    "progress is told",
                    () -> watching.progress().stream()
                            .anyMatch(one -> one.getHeader().getRevision() == first + 59));
            assertThat(watching.revisions()).isEqualTo(revisions(first, first + 59));
            progressIsHonest(watching);
        }
    }

    /** Known etcd bug: a new watcher on an idle key never received a progress notification. */
    @Test
    void aNewWatcherOfAQuietKeyIsToldOfProgress() throws Exception {
        Script script = new Script(12, 1, 10_000);
        Host host = script.hosts.getFirst();
        long revision = script.put(host, "busy", "v");
        Watching watching = script.watch(host, 2, on("quiet", revision));
        watching.askProgress();

        script.until("progress is told", () -> !watching.progress().isEmpty());

        assertThat(watching.progress().getFirst().getHeader().getRevision()).isEqualTo(revision);
    }

    /** Known etcd bug: watchers received old events again after their isolated member installed a snapshot. */
    @Test
    void aWatcherOfAMemberThatTakesASnapshotHearsOfEverythingOnceAndInOrder() throws Exception {
        Script script = new Script(13, 3, 20);
        Host away = script.follower();
        long first = script.put(script.leader(), "k", "v") + 1;
        Watching watching = script.watch(away, 2, onAll(first), onAll(0), on("k", first));
        script.puts(script.leader(), "k", 5);
        for (int round = 0; round < 3; round++) {
            script.isolate(away, true);
            Host leader = script.leaderOtherThan(away);
            script.puts(leader, "k", 150);
            script.run(40 * SECOND); // outlasts log retention after a snapshot
            script.put(leader, "k", "so that it is looked at");
            reconnectBySnapshot(script, away);
            script.puts(script.leader(), "k", 5);
        }
        long last = script.get(script.leader(), "k").getHeader().getRevision();
        script.until("all is heard", () -> watching.events().size() >= 3 * (last - first + 1));

        for (long id : new long[] {0, 1, 2}) {
            var revisions = watching.heard.stream()
                    .filter(response -> response.getWatchId() == id)
                    .flatMap(response -> response.getEventsList().stream())
                    .map(event -> event.getKv().getModRevision());
            assertThat(revisions).as("watcher %d", id).isEqualTo(revisions(first, last));
        }
        progressIsHonest(watching);
    }

    /** Known etcd bug: a slow watcher silently skipped events that had been compacted. */
    @Test
    void aSlowWatcherIsToldOfACompactionInsteadOfSkippingWhatItRemoved() throws Exception {
        Script script = new Script(14, 1, 10_000);
        Host host = script.hosts.getFirst();
        long first = script.put(host, "k0", "v") + 1;
        WatchCreateRequest[] many = new WatchCreateRequest[12];
        Arrays.fill(many, onAll(first));
        Watching slow = script.watch(host, 2, many);
        slow.busyNanos = 400_000_000L;
        for (int put = 0; put < 300; put++) script.put(host, "k" + put % 5, "x".repeat(2000));
        long compacted = first + 250;
        script.compact(host, compacted);
        slow.busyNanos = 0;
        script.until(
                "every watcher has heard the end or of the compaction",
                () -> slow.cancelled().size()
                                + slow.events().stream()
                                        .filter(event -> event.getKv().getModRevision() == first + 299)
                                        .count()
                        == many.length);

        for (long id = 0; id < many.length; id++) {
            long next = first;
            for (WatchResponse response : slow.heard) {
                if (response.getWatchId() != id || response.getCreated()) continue;
                if (response.getCanceled()) {
                    assertThat(response.getCompactRevision()).isEqualTo(compacted);
                    assertThat(next).as("watcher %d needed nothing of it", id).isLessThan(compacted);
                }
                for (Event event : response.getEventsList()) {
                    assertThat(event.getKv().getModRevision())
                            .as("watcher %d", id)
                            .isEqualTo(next++);
                }
            }
        }
    }

    /**
     * Known etcd bugs: a deletion at the compact revision was removed, so a watcher starting there never received it.
     */
    @Test
    void aWatcherFromTheCompactedRevisionHearsOfTheDeletionThere() throws Exception {
        Script script = new Script(15, 3, 10_000);
        script.puts(script.leader(), "k", 3);
        long deleted = script.api.delete(script.leader(), "k", "");
        script.compact(script.leader(), deleted);
        long after = script.put(script.leader(), "k", "again");
        script.run(2 * SECOND);
        for (Host host : script.hosts) {
            Watching watching = script.watch(host, 2, onAll(deleted));
            script.until("the put is heard", () -> watching.revisions().contains(after));
            assertThat(watching.revisions()).containsExactly(deleted, after);
            assertThat(watching.events().getFirst().getType()).isEqualTo(Event.EventType.DELETE);
        }
        script.core.powerCycle(script.hosts.toArray(Host[]::new));
        Watching again = script.watch(script.leader(), 3, onAll(deleted));
        script.until("the put is heard", () -> again.revisions().contains(after));
        assertThat(again.revisions()).containsExactly(deleted, after);
    }

    /**
     * Known etcd bug: a watcher created with a future revision on a lagging member received events and progress from
     * before that revision.
     */
    @Test
    void aWatcherFromAFutureRevisionHearsNothingOfWhatIsBeforeIt() throws Exception {
        Script script = new Script(16, 3, 20);
        Host behind = script.follower();
        script.puts(script.leader(), "k", 10);
        script.isolate(behind, true);
        Host leader = script.leaderOtherThan(behind);
        script.puts(leader, "k", 150);
        long now = script.get(leader, "k").getHeader().getRevision();
        long start = now + 5;
        Watching early = script.watch(behind, 2, on("k", start));
        early.askProgress();
        script.run(5 * SECOND);
        reconnectBySnapshot(script, behind);
        early.askProgress();
        script.run(6 * SECOND);
        script.puts(script.leader(), "k", 20);
        script.until("the end is heard", () -> early.revisions().contains(now + 20));

        assertThat(early.revisions()).isEqualTo(revisions(start, now + 20));
        assertThat(early.progress()).allMatch(one -> one.getHeader().getRevision() >= start);
        progressIsHonest(early);
    }

    /** Known etcd bug: a transaction's events were delivered twice. */
    @Test
    void theEventsOfATransactionComeOnceAndTogether() throws Exception {
        Script script = new Script(17, 3, 10_000);
        long first = script.put(script.leader(), "k", "v") + 1;
        List<Watching> all = new ArrayList<>();
        for (Host host : script.hosts) all.add(script.watch(host, 2, onAll(first)));
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (String key : new String[] {"c", "a", "b"}) {
            txn.addSuccess(putOp(key, "v"));
        }
        for (int times = 0; times < 20; times++) {
            script.must(script.leader(), Rpc.txn(), txn.build());
        }
        for (Watching watching : all) {
            script.until("all is heard", () -> watching.events().size() >= 60);
            script.run(SECOND);
            assertThat(watching.events().stream()
                            .map(event -> event.getKv().getKey().toStringUtf8()
                                    + event.getKv().getModRevision()))
                    .hasSize(60)
                    .doesNotHaveDuplicates();
            for (WatchResponse response : watching.heard) {
                assertThat(response.getEventsCount() % 3).isZero();
            }
        }
    }

    /** Known etcd bug: catching such a watcher up from that revision crashed the member. */
    @Test
    void aWatcherFromBelowZeroIsRefusedAndOthersOfItsStreamGoOn() throws Exception {
        Script script = new Script(61, 1, 10_000);
        Host host = script.hosts.getFirst();

        Watching watching = script.watch(host, 1, since("k", -1), since("k", 0), since("k", Long.MIN_VALUE));
        long written = script.put(host, "k", "v");

        script.until("the event comes", () -> !watching.events().isEmpty());
        assertThat(watching.revisions()).containsExactly(written);
        assertThat(watching.cancelled())
                .hasSize(2)
                .allMatch(refused -> refused.getCreated() && refused.getWatchId() == -1);
    }

    @Test
    void aWatcherThatEndedByACompactionHoldsBackNoProgressOfOthers() throws Exception {
        Script script = new Script(62, 1, 10_000);
        Host host = script.hosts.getFirst();
        script.puts(host, "k", 10);
        script.compact(host, 8);
        Watching watching = script.watch(host, 1, since("k", 2), since("k", 0));
        script.until(
                "the first is told of the compaction",
                () -> watching.cancelled().size() == 1);

        watching.askProgress();

        script.until("progress is reported", () -> !watching.progress().isEmpty());
        assertThat(watching.progress().getFirst().getHeader().getRevision())
                .isEqualTo(script.get(host, "k").getHeader().getRevision());
        Watching ended = script.watch(host, 2, since("k", 2));
        script.until("it is told of the compaction", () -> ended.cancelled().size() == 1);
        ended.askProgress();
        script.run(SECOND);
        assertThat(ended.progress()).as("nobody is left to hear it").isEmpty();
    }

    /**
     * A client that logs in at one member and immediately calls another must not get an invalid-token error. One whose
     * entry will never come must get it soon.
     */
    @Test
    void aStreamWhoseTokenItsMemberHasNotHeardOfYetWaitsOnlyUntilItHasCaughtUp() throws Exception {
        Script script = new Script(63, 3, 10_000);
        script.core.enableAuth();
        script.run(SECOND);
        Host follower = script.follower();

        String token = script.core.logIn("root");
        long behind = script.published(script.leader()).appliedIndex()
                - script.published(follower).appliedIndex();
        Watching watching = new Watching(script, follower, 1, Metadata.of("token", token), since("k", 0));

        assertThat(behind).as("entries that the member has still to apply").isPositive();
        assertThat(watching.end).isNull();
        assertThat(watching.cancelled()).isEmpty();

        long began = script.world.now();
        Watching stale =
                new Watching(script, follower, 2, Metadata.of("token", "before-a-restore.1000000"), since("k", 0));
        assertThat(stale.cancelled())
                .singleElement()
                .matches(refused -> refused.getCancelReason().contains("invalid auth token"));
        assertThat(script.world.now() - began).isLessThan(SECOND);
    }
}
