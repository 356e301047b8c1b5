package io.binnacle.mvcc.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.WatchRequest;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Interleavings;
import io.binnacle.base.Interleavings.Race;
import io.binnacle.base.Interleavings.Step;
import io.binnacle.base.RaceTest;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.NoLeases;
import io.binnacle.mvcc.WriteTxn;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The apply thread publishes revisions while a loop serves watchers. A watcher gets every revision after its creation,
 * once and in order, and needs no later write to wake its loop.
 */
@RaceTest
class WatchShardRaceTest {

    private static final Bytes KEY = Bytes.utf8("k");
    private static final int LAST_REVISION = 4;
    private static final int TURNS_MAX = 20;

    /** Whatever one thread has to itself, or that is immutable. */
    private static final Set<String> CONFINED = Set.of(
            Client.class.getCanonicalName(),
            HistoryScan.class.getCanonicalName(),
            PublishedBatch.class.getCanonicalName(),
            RangeIndex.class.getCanonicalName(),
            RecentBatch.class.getCanonicalName(),
            RecentBatches.class.getCanonicalName(),
            WatchGroup.class.getCanonicalName(),
            Watcher.class.getCanonicalName(),
            FlowControl.class.getCanonicalName(),
            WatchCounts.class.getCanonicalName());

    private static final class Client implements WatchSink {
        final List<Bytes> responses = new ArrayList<>();

        @Override
        public boolean writable() {
            return true;
        }

        @Override
        public void send(Bytes response) {
            responses.add(response);
        }

        @Override
        public void send(LongAnswer answer) {
            throw new AssertionError("a revision has one event");
        }

        @Override
        public void breakOff() {
            throw new AssertionError("broken off");
        }
    }

    /** A hub with one loop, and revisions that are applied but not yet published. */
    private static final class Member {
        private final List<MvccView> views = new ArrayList<>();
        private final List<EventBatch> batches = new ArrayList<>();
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        private final Client client = new Client();
        private final PublishedView source;
        private final WatchHub hub;
        private final WatchStream stream;

        Member(long queueBytes) {
            ModelBackend backend = new ModelBackend();
            MvccStore store = MvccStore.restore(backend, MvccConfig.DEFAULT, (key, lease) -> {});
            source = new PublishedView(store.view());
            while (store.revision() < LAST_REVISION) {
                WriteTxn txn = store.write(new NoLeases());
                txn.put(KEY, Bytes.utf8("v"), 0);
                batches.add(txn.end());
                backend.entryApplied(store.revision(), 1);
                views.add(store.view());
            }
            WatchLimits limits = new WatchLimits(
                    4, queueBytes, 4, 1000, 8, 1000, 8, 50, 10_000, 10, 1000, 3, Integer.MAX_VALUE, Long.MAX_VALUE);
            WatchLoop loop = tasks::add;
            hub = new WatchHub(List.of(loop), source, limits, new SimClock(new SimTime(), 0), () -> {});
            stream = hub.shard(0).open(client, (key, end) -> null);
        }

        void publish(int revision) {
            source.publish(views.get(revision - 2));
            hub.publish(List.of(batches.get(revision - 2)));
        }

        void publishTheRest() {
            publish(3);
            publish(LAST_REVISION);
        }

        void watch(WatchStream on) {
            on.request(new WatchRequest.Create(KEY, Bytes.EMPTY, 0, false, false, false, false, 0, false));
        }

        void runTasks() {
            for (int turn = 0; turn < TURNS_MAX && !tasks.isEmpty(); turn++) {
                tasks.remove().run();
            }
        }

        /** Lets the loop and the catch-up agent finish what they were asked to do, and reads the responses. */
        void missedNothing() throws Exception {
            for (int turn = 0; turn < TURNS_MAX; turn++) {
                runTasks();
                hub.catchUp().doWork();
            }
            List<WatchResponse> responses = new ArrayList<>();
            for (Bytes response : client.responses) responses.add(WatchResponse.parseFrom(response.asByteBuffer()));
            long created = responses.getFirst().getHeader().getRevision();
            assertThat(responses.stream()
                            .flatMap(response -> response.getEventsList().stream())
                            .map(event -> event.getKv().getModRevision())
                            .toList())
                    .as("the revisions of a watcher created at %d", created)
                    .isEqualTo(LongStream.rangeClosed(created + 1, LAST_REVISION)
                            .boxed()
                            .toList());
        }
    }

    private static void explore(int schedules, Callable<Race> setUp) throws Exception {
        Interleavings.explore(
                schedules, name -> CONFINED.contains(name) || name.startsWith("io.binnacle.backend."), setUp);
    }

    @Test
    void aWatcherThatFollowsTheLastOneOfItsLoopMissesNoRevision() throws Exception {
        explore(500, () -> {
            Member member = new Member(1000);
            WatchStream earlier = member.hub.shard(0).open(new Client(), (key, end) -> null);
            member.watch(earlier);
            member.publish(2);
            Step loop = () -> {
                earlier.close();
                member.watch(member.stream);
            };
            return new Race(List.of(member::publishTheRest, loop), member::missedNothing);
        });
    }

    @Test
    void aRevisionThatArrivesDuringATurnGetsAnother() throws Exception {
        explore(500, () -> turnBesidePublishing(1000));
    }

    @Test
    void revisionsThatOverflowTheQueueComeFromTheStore() throws Exception {
        explore(500, () -> turnBesidePublishing(0));
    }

    private static Race turnBesidePublishing(long queueBytes) {
        Member member = new Member(queueBytes);
        member.watch(member.stream);
        member.publish(2);
        return new Race(List.of(member::publishTheRest, member::runTasks), member::missedNothing);
    }
}
