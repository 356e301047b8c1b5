package io.binnacle.backend;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Interleavings;
import io.binnacle.base.Interleavings.Race;
import io.binnacle.base.Interleavings.Step;
import io.binnacle.base.RaceTest;
import io.binnacle.io.Agent;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The apply thread fills write buffers while the committer takes them and a reader looks into them. */
@RaceTest
class BufferQueueRaceTest {

    private static final Bytes COUNT = Bytes.utf8("count");

    /** A backend in which entry n adds revision n to the run, and sets a counter in an overlay to n. */
    private static final class Store {
        final SimTime time = new SimTime();
        final SimClock clock = new SimClock(time, 0);
        final AtomicBoolean woken = new AtomicBoolean();
        final BoltBackend backend;

        Store() throws IOException, InterruptedException {
            BackendConfig config = BackendConfig.defaults(() -> woken.set(true), () -> {}, cause -> {})
                    .withInitialMapBytes(0);
            backend = BoltBackend.open(new SimDisk(new Random(1)), Path.of("/db"), config, clock, () -> {});
            apply(1);
        }

        void apply(long entry) {
            backend.put(Bucket.KEY, RevisionKey.put(entry, 0), MetaKeys.number(entry));
            backend.put(Bucket.LEASE, COUNT, MetaKeys.number(entry));
            backend.entryApplied(entry, 1);
        }
    }

    /** The values of a view's revisions, then its counter. */
    private static List<Long> contents(BackendView view) {
        List<Long> numbers = new ArrayList<>();
        view.scan(Bucket.KEY, Bytes.EMPTY, null, (key, value) -> numbers.add(MetaKeys.number(value)));
        numbers.add(MetaKeys.number(view.get(Bucket.LEASE, COUNT)));
        return numbers;
    }

    private static List<Long> contentsAfter(long entry) {
        return LongStream.concat(LongStream.rangeClosed(1, entry), LongStream.of(entry))
                .boxed()
                .toList();
    }

    private static void explore(int schedules, Callable<Race> setUp) throws Exception {
        Interleavings.explore(schedules, name -> name.startsWith("io.binnacle.bolt."), setUp);
    }

    @Test
    void everyViewAndEveryCommitHoldsWholeEntries() throws Exception {
        explore(600, () -> {
            Store store = new Store();
            BoltBackend backend = store.backend;
            List<BackendView> views = new ArrayList<>();
            Step apply = () -> {
                store.apply(2);
                views.add(backend.view());
            };
            store.time.advance(MILLISECONDS.toNanos(100)); // the buffer is due, so either thread may seal it
            return new Race(List.of(apply, backend.committer()::doWork), () -> {
                assertThat(contents(views.getFirst()))
                        .as("the view after entry 2")
                        .isEqualTo(contentsAfter(2));
                FilePin file = ((Committer) backend.committer()).generation().pin();
                assertThat(contents(new LayeredView(new WriteBuffer.Layer[0], file)))
                        .as("the file")
                        .isEqualTo(contentsAfter(file.index()));
                backend.committer().onClose();
                assertThat(backend.consistentIndex()).isEqualTo(2);
                assertThat(backend.uncommittedBytes()).isZero();
            });
        });
    }

    @Test
    void aViewStaysAsItWasWhileItsBufferGrows() throws Exception {
        explore(300, () -> {
            Store store = new Store();
            BackendView view = store.backend.view();
            List<Long> seen = new ArrayList<>();
            return new Race(
                    List.of(() -> store.apply(2), () -> seen.addAll(contents(view))),
                    () -> assertThat(seen).as("the view after entry 1").isEqualTo(contentsAfter(1)));
        });
    }

    @Test
    void theCommitterNeverSleepsWithoutADeadlineOnAnUncommittedEntry() throws Exception {
        explore(300, () -> {
            Store store = new Store();
            Agent committer = store.backend.committer();
            AtomicLong deadline = new AtomicLong();
            Step turn = () -> { // as in AgentThread
                store.woken.set(false);
                committer.doWork();
                deadline.set(committer.nextDeadlineNanos());
            };
            long dueNanos = store.clock.nanoTime() + MILLISECONDS.toNanos(100); // the scrub's deadline is later
            return new Race(
                    List.of(() -> store.apply(2), turn),
                    () -> assertThat(store.woken.get() || deadline.get() <= dueNanos)
                            .as("the committer is woken or has a deadline")
                            .isTrue());
        });
    }
}
