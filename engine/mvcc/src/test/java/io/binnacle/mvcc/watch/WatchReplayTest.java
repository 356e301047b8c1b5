package io.binnacle.mvcc.watch;

import static io.binnacle.mvcc.watch.WatchBed.LIMITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.WatchRequest;
import io.binnacle.base.Bytes;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a replay of history costs, in pairs read and bytes queued. The clock stands still, so nothing may rest. */
class WatchReplayTest {
    private static final int REVISIONS = 1500;
    private static final int VALUE_BYTES = 4000;

    /** A client behind a transport that is writable up to 64 KiB. It reads only when the member has nothing to do. */
    private static final class Client implements WatchSink {
        int events;
        long queuedBytes;

        @Override
        public boolean writable() {
            return queuedBytes < 64 << 10;
        }

        @Override
        public void send(Bytes message) {
            queuedBytes += message.length();
            try {
                events += WatchResponse.parseFrom(message.asByteBuffer()).getEventsCount();
            } catch (IOException broken) {
                throw new AssertionError(broken);
            }
        }

        @Override
        public void send(LongAnswer answer) {
            throw new AssertionError("no revision is long");
        }

        @Override
        public void breakOff() {
            throw new AssertionError("the stream was aborted");
        }
    }

    private final WatchBed bed = new WatchBed();
    private final Client client = new Client();
    private final WatchStream stream = bed.open(client);
    private int rounds;

    private void fillHistory() {
        for (int put = 0; put < REVISIONS; put++) bed.put("k", "v".repeat(VALUE_BYTES));
    }

    private void watch(long start, boolean previous) {
        stream.request(
                new WatchRequest.Create(Bytes.utf8("k"), Bytes.EMPTY, start, false, false, false, previous, 0, false));
    }

    private void work() throws Exception {
        for (boolean busy = true; busy; ) {
            int ran = bed.hub.catchUp().doWork();
            rounds += ran;
            busy = bed.turn() || ran > 0;
        }
        assertThat(bed.thrown).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 1", "true, 5"})
    void eachWatcherOfAStreamReadsEachPairOnceAtMost(boolean previous, int watchers) throws Exception {
        fillHistory();
        long before = bed.backend.reads();
        for (int watcher = 0; watcher < watchers; watcher++) watch(1, previous);

        for (int pause = 0; pause < REVISIONS && client.events < watchers * REVISIONS; pause++) {
            work();
            assertThat(client.queuedBytes).isLessThan(LIMITS.waitingBytes() + LIMITS.readBytes() + (64 << 10));
            client.queuedBytes = 0;
            stream.writable();
        }

        assertThat(client.events).isEqualTo(watchers * REVISIONS);
        long pairs = previous ? 2 * REVISIONS - 1 : REVISIONS;
        // A round learns that its last revision is whole from the first record of the next.
        assertThat(bed.backend.reads() - before).isBetween(pairs, watchers * pairs + rounds);
        assertThat(rounds).isLessThanOrEqualTo(watchers * (int) (pairs * VALUE_BYTES / LIMITS.readBytes() + 2));
    }

    @Test
    void aClientThatReadsNothingHasNoMoreReadForItThanItsStreamHolds() throws Exception {
        fillHistory();
        long before = bed.backend.reads();
        watch(1, false);

        work();

        assertThat(client.events).isBetween(1, (int) LIMITS.readBytes() / VALUE_BYTES + 1);
        assertThat(bed.backend.reads() - before).isEqualTo(client.events + 1);
    }

    @Test
    void aStreamThatIsNearlyFullTakesAllThatARoundHasRead() throws Exception {
        fillHistory();
        watch(REVISIONS - LIMITS.waitingBytes() * 9 / 10 / VALUE_BYTES, false);
        work();
        int queued = client.events;
        long before = bed.backend.reads();

        watch(1, false);
        work();

        assertThat(client.queuedBytes).isGreaterThan(LIMITS.readBytes());
        assertThat(bed.backend.reads() - before).isEqualTo(client.events - queued + 1);
    }

    @Test
    void manyWatchersOfOneLargeRevisionFillAStreamOnlyToItsBound() throws Exception {
        int valueBytes = 500_000;
        bed.put("k", "v".repeat(valueBytes));
        for (int watcher = 0; watcher < 10; watcher++) watch(1, false);

        work();

        assertThat(client.events).isEqualTo((LIMITS.waitingBytes() + LIMITS.readBytes()) / valueBytes + 1);
    }
}
