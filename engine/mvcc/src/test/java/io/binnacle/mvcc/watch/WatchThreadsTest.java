package io.binnacle.mvcc.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.WatchRequest;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.AgentThread;
import io.binnacle.io.SystemClock;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.NoLeases;
import io.binnacle.mvcc.WriteTxn;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the handoff between the apply thread, the loops and the agent, using real threads. */
class WatchThreadsTest {

    private static final long REVISIONS = 500;

    /** Expects every revision after its creation. Confined to one loop. */
    private static final class Client implements WatchSink {
        final CompletableFuture<Long> finished = new CompletableFuture<>();
        private final long start;
        private long wanted;

        Client(long start) {
            this.start = start;
        }

        @Override
        public boolean writable() {
            return true;
        }

        @Override
        public void send(LongAnswer answer) {
            throw new AssertionError("a revision has one event");
        }

        @Override
        public void breakOff() {
            finished.completeExceptionally(new AssertionError("broken off"));
        }

        @Override
        public void send(Bytes message) {
            try {
                WatchResponse response = WatchResponse.parseFrom(message.asByteBuffer());
                if (response.getCreated()) {
                    wanted = start == 0 ? response.getHeader().getRevision() + 1 : start;
                }
                for (Event event : response.getEventsList()) {
                    assertThat(event.getKv().getModRevision()).isEqualTo(wanted++);
                }
                if (wanted > REVISIONS) finished.complete(wanted);
            } catch (Exception | AssertionError failed) {
                finished.completeExceptionally(failed);
            }
        }
    }

    @Test
    void watchersThatComeWhileOthersWriteMissNothing() throws Exception {
        ModelBackend backend = new ModelBackend();
        MvccStore store = MvccStore.restore(backend, MvccConfig.DEFAULT, (key, lease) -> {});
        PublishedView source = new PublishedView(store.view());
        List<ExecutorService> loops = List.of(Executors.newSingleThreadExecutor(), Executors.newSingleThreadExecutor());
        WatchLimits limits = new WatchLimits(
                4, 1000, 4, 1000, 8, 1000, 8, 50, 10_000, 10, 1000, 3, 1000, Integer.MAX_VALUE, Long.MAX_VALUE);
        AtomicReference<@Nullable AgentThread> agent = new AtomicReference<>();
        SystemClock clock = new SystemClock();
        WatchHub hub = new WatchHub(
                loops.stream().<WatchLoop>map(loop -> loop::execute).toList(),
                source,
                limits,
                clock,
                () -> Check.present(agent.get()).wake());
        CompletableFuture<Void> failed = new CompletableFuture<>();
        List<Client> clients = new ArrayList<>();
        try (AgentThread thread =
                new AgentThread(hub.catchUp(), clock, (of, why) -> failed.completeExceptionally(why), 0)) {
            agent.set(thread);
            thread.start();
            while (store.revision() < REVISIONS) {
                WriteTxn txn = store.write(new NoLeases());
                txn.put(Bytes.utf8("k" + store.revision() % 3), Bytes.utf8("v"), 0);
                EventBatch batch = txn.end();
                backend.entryApplied(batch.revision(), 1);
                source.publish(store.view());
                hub.publish(List.of(batch));
                if (batch.revision() % 20 == 2 && batch.revision() < REVISIONS) {
                    clients.add(watch(hub, loops, clients.size(), batch.revision()));
                }
            }
            for (Client client : clients) {
                assertThat(client.finished.get(30, TimeUnit.SECONDS)).isEqualTo(REVISIONS + 1);
            }
        } finally {
            for (ExecutorService loop : loops) loop.shutdownNow();
        }
        assertThat(failed).isNotDone();
        source.hold().release();
    }

    /**
     * Watches from the current revision or, every third time, from an earlier one. Also opens and closes another stream
     * on the same loop.
     */
    private static Client watch(WatchHub hub, List<ExecutorService> loops, int number, long revision) {
        int loop = number % loops.size();
        long start = number % 3 == 2 ? Math.max(2, revision / 2) : 0;
        Client client = new Client(start);
        loops.get(loop).execute(() -> {
            WatchStream stream = hub.shard(loop).open(client, (key, end) -> null);
            WatchRequest.Create create = new WatchRequest.Create(
                    Bytes.utf8("k"), Bytes.utf8("l"), start, false, false, false, true, 0, false);
            WatchStream other = hub.shard(loop).open(new Client(0), (key, end) -> null);
            other.request(create);
            other.close();
            stream.request(create);
        });
        return client;
    }
}
