package io.binnacle.mvcc.watch;

import static io.binnacle.mvcc.watch.WatchBed.LIMITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.WatchRequest;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Bytes;
import io.binnacle.base.SharedBudget;
import io.binnacle.mvcc.NoLeases;
import io.binnacle.mvcc.WriteTxn;
import io.binnacle.mvcc.index.KeyRange;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each loop task does a bounded amount of watch work, and a failure affects only the streams involved. */
@Tag("slow")
class WatchStepsTest {

    /** A client that records its responses. */
    private static final class Client implements WatchSink {
        final List<WatchResponse> heard = new ArrayList<>();
        boolean reads = true;
        boolean hasMemory = true;
        boolean holdsMuch;
        boolean fails;
        boolean brokenOff;
        int events;

        @Nullable
        LongAnswer longAnswer;

        @Override
        public boolean writable() {
            return reads && longAnswer == null;
        }

        @Override
        public boolean hasMemoryFor(long bytes) {
            return hasMemory;
        }

        @Override
        public boolean holdsMuch() {
            return holdsMuch;
        }

        @Override
        public void send(Bytes message) {
            if (fails) throw new IllegalStateException("no connection");
            try {
                WatchResponse response = WatchResponse.parseFrom(message.asByteBuffer());
                heard.add(response);
                events += response.getEventsCount();
            } catch (java.io.IOException broken) {
                throw new AssertionError(broken);
            }
        }

        @Override
        public void send(LongAnswer answer) {
            longAnswer = answer;
        }

        @Override
        public void breakOff() {
            brokenOff = true;
        }

        /** Reads a long response in chunks of the given size. */
        void take(int bytesMax) {
            LongAnswer answer = java.util.Objects.requireNonNull(longAnswer);
            byte[] all = new byte[Math.toIntExact(answer.lengthBytes())];
            for (int at = 0; at < all.length; ) {
                Bytes piece = answer.next(bytesMax);
                piece.copyTo(all, at);
                at += piece.length();
            }
            longAnswer = null;
            send(Bytes.of(all));
        }
    }

    private final Client client = new Client();
    private WatchBed bed = new WatchBed();

    private static WatchRequest.Create all(long start, boolean previous, boolean fragment) {
        return new WatchRequest.Create(
                Bytes.utf8("k"), Bytes.utf8("l"), start, false, false, false, previous, 0, fragment);
    }

    private static final int KEYS = 30_000;

    private WatchStream watch(WatchRequest.Create request) {
        WatchStream stream = bed.open(client);
        stream.request(request);
        return stream;
    }

    private void putMany() {
        bed.write(txn -> {
            for (int key = 0; key < KEYS; key++) {
                txn.put(Bytes.utf8("k%05d".formatted(key)), Bytes.utf8("value " + key), 0);
            }
        });
    }

    /** Runs all pending work. Returns the largest number of events sent to the client by a single loop task. */
    private int mostAtOnce(Client client, WatchStream stream) throws Exception {
        int most = 0;
        for (int idle = 0; idle < 2; idle++) {
            bed.time.advance(100_000_000L);
            if (bed.hub.catchUp().doWork() > 0) idle = -1;
            for (int before = client.events; bed.turn(); before = client.events) {
                most = Math.max(most, client.events - before);
                idle = -1;
            }
            if (client.longAnswer == null) continue;
            client.take(10_000);
            stream.writable();
            idle = -1;
        }
        assertThat(bed.thrown).isEmpty();
        return most;
    }

    /** Covers every way a client can request the deletions, with previous values if it asks for them. */
    @ParameterizedTest
    @CsvSource({
        "false, false, false",
        "false, false, true",
        "false, true, false",
        "false, true, true",
        "true, false, false",
        "true, false, true",
        "true, true, false",
        "true, true, true"
    })
    void manyDeletionsOfOneRevisionAreNotMadeInOneStepOfTheLoop(boolean later, boolean previous, boolean fragment)
            throws Exception {
        putMany();
        WatchStream stream = bed.open(client);
        if (!later) stream.request(all(0, previous, fragment));
        bed.write(txn -> txn.deleteRange(KeyRange.of(Bytes.utf8("k"), Bytes.utf8("l"))));
        bed.put("k", "v");
        if (later) stream.request(all(bed.source.revision() - 1, previous, fragment));

        int most = mostAtOnce(client, stream);

        assertThat(most).isLessThan(5_000);
        List<Event> events = client.heard.stream()
                .flatMap(response -> response.getEventsList().stream())
                .toList();
        assertThat(events).hasSize(KEYS + 1);
        assertThat(events.getLast().getType()).isEqualTo(Event.EventType.PUT);
        for (int key = 0; key < KEYS; key++) {
            Event event = events.get(key);
            assertThat(event.getType()).isEqualTo(Event.EventType.DELETE);
            assertThat(event.getKv().getKey().toStringUtf8()).isEqualTo("k%05d".formatted(key));
            assertThat(event.getPrevKv().getValue().toStringUtf8()).isEqualTo(previous ? "value " + key : "");
        }
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void compactionsRightAfterALargeDeletionCancelOnlyWatchersThatCameLater(boolean fragment) throws Exception {
        putMany();
        WatchStream stream = watch(all(0, true, fragment));
        bed.write(txn -> txn.deleteRange(KeyRange.of(Bytes.utf8("k"), Bytes.utf8("l"))));
        long deletion = bed.source.revision();
        for (int round = 0; round < 3; round++) {
            bed.put("k", "v" + round);
            bed.compact();
        }
        Client later = new Client();
        bed.open(later).request(all(deletion, true, fragment));

        mostAtOnce(client, stream);

        assertThat(client.heard).noneMatch(WatchResponse::getCanceled);
        assertThat(client.events).isEqualTo(KEYS + 3);
        assertThat(client.heard.get(1).getEvents(0).getPrevKv().getValue().toStringUtf8())
                .isEqualTo("value 0");
        assertThat(later.events).isZero();
        assertThat(later.heard.getLast().getCompactRevision()).isEqualTo(deletion + 3);
    }

    @Test
    void noWatcherGetsARevisionThatIsAppliedButNotPublished() throws Exception {
        WatchStream stream = watch(all(0, false, false));
        bed.write(txn -> IntStream.range(0, 1000).forEach(key -> txn.put(Bytes.utf8("k" + key), Bytes.EMPTY, 0)));
        bed.store.compact(bed.store.revision());
        bed.source.publish(bed.store.view());
        WriteTxn txn = bed.store.write(new NoLeases());
        txn.put(Bytes.utf8("k"), Bytes.EMPTY, 0);
        bed.backend.entryApplied(txn.end().revision(), 1);
        bed.hub.compacting(bed.store);

        mostAtOnce(client, stream);

        assertThat(client.events).isEqualTo(1000);
    }

    /** A defragmentation would wait for the view. */
    @Test
    void theViewFromBeforeACompactionIsReleasedOnceAllWatchersHaveTheirEvents() throws Exception {
        WatchStream stream = watch(all(0, false, false));
        putMany();
        bed.compact();
        bed.hub.catchUp().doWork();
        assertThat(bed.hub.catchUp().nextDeadlineNanos()).isLessThan(Long.MAX_VALUE);

        mostAtOnce(client, stream);

        assertThat(client.events).isEqualTo(KEYS);
        assertThat(bed.hub.catchUp().nextDeadlineNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aClientThatDoesNotReadKeepsNoCompactedRevisionsForLong() throws Exception {
        WatchStream stream = watch(all(0, false, false));
        client.reads = false;
        for (int put = 0; put < 2 * LIMITS.recentBatches(); put++) bed.put("k", "v");
        bed.compact();
        bed.time.advance(3_000_000_000L);
        mostAtOnce(client, stream);

        client.reads = true;
        stream.writable();
        mostAtOnce(client, stream);

        assertThat(client.heard.getLast().getCompactRevision()).isEqualTo(bed.source.revision());
    }

    /** Slow clients can fill the member's buffers for many seconds. */
    @ParameterizedTest
    @CsvSource({"20, false, false, 30000", "31, false, false, 0", "3, true, false, 0", "3, false, true, 0"})
    void aWatcherThatWaitsForOthersMemoryOutlastsACompactionForAWhile(
            int seconds, boolean ownMemory, boolean defragmenting, int events) throws Exception {
        WatchStream stream = watch(all(0, false, false));
        client.hasMemory = false;
        client.holdsMuch = ownMemory;
        bed.source.defragmenting = defragmenting;
        putMany();
        bed.put("other", "v");
        bed.compact();
        for (int second = 0; second < seconds; second++) {
            bed.time.advance(1_000_000_000L);
            mostAtOnce(client, stream);
        }

        client.hasMemory = true;
        stream.writable();
        mostAtOnce(client, stream);

        assertThat(client.events).isEqualTo(events);
    }

    @Test
    void aWatcherWhoseLoopIsLateOutlastsACompaction() throws Exception {
        WatchStream stream = watch(all(0, false, false));
        putMany();
        bed.put("other", "v");
        bed.compact();
        bed.time.advance(3_000_000_000L);

        mostAtOnce(client, stream);

        assertThat(client.events).isEqualTo(KEYS);
    }

    @Test
    void onlyASingleRevisionMakesAResponseLargerThanTwoMebibytes() throws Exception {
        bed = new WatchBed(WatchLimits.defaults(16 << 20));
        for (int put = 0; put < 30; put++) bed.put("k", "v".repeat(put == 20 ? 3 << 20 : 300_000));
        WatchStream stream = bed.open(client);

        stream.request(all(1, true, false));
        mostAtOnce(client, stream);

        assertThat(client.events).isEqualTo(30);
        assertThat(client.heard)
                .anyMatch(response -> response.getEventsCount() == 3)
                .allMatch(response -> response.getEventsCount() == 1 || response.getSerializedSize() < (2 << 20) + 100);
    }

    @ParameterizedTest
    @CsvSource({"100000, false, true", "100000, true, false", "10000000, false, false"})
    void aRevisionOverTheSizeLimitCancelsOnlyWatchersWithoutFragments(int limit, boolean fragment, boolean cancelled)
            throws Exception {
        bed = new WatchBed(withResponseBytes(WatchLimits.defaults(50_000), limit));
        WatchStream stream = watch(all(0, false, fragment));

        putMany();
        mostAtOnce(client, stream);

        assertThat(client.heard.getLast().getCanceled()).isEqualTo(cancelled);
        if (cancelled) assertThat(client.heard.getLast().getCancelReason()).contains("too long");
        assertThat(client.events).isEqualTo(cancelled ? 0 : KEYS);
        assertThat(bed.hub.watchers()).isEqualTo(cancelled ? 0 : 1);
        assertThat(client.brokenOff).isFalse();
    }

    @Test
    void watchersBeyondTheirMemoryAreRefusedUntilOthersEnd() {
        SharedBudget memory = bed.hub.watcherBytes();
        long others = memory.max() - 1000;
        memory.take(others);
        WatchStream stream = bed.open(client);
        for (int count = 0; count < 3; count++) stream.request(all(0, false, false));
        assertThat(client.heard).extracting(WatchResponse::getCanceled).containsExactly(false, false, true);
        assertThat(client.heard.getLast().getCancelReason()).contains("too many watchers");

        stream.request(new WatchRequest.Cancel(0));
        stream.request(all(0, false, false));
        assertThat(bed.hub.watchers()).isEqualTo(2);
        stream.close();
        assertThat(memory.used()).isEqualTo(others);
    }

    /** One client requests progress while 200 revisions are pending for 500 clients. */
    @Test
    void aReportThatIsAskedForWaitsItsTurnBehindTheEventsThatItCovers() {
        List<Client> clients = new ArrayList<>();
        for (int at = 0; at < 500; at++) {
            clients.add(new Client());
            bed.open(clients.getLast()).request(all(0, false, false));
        }
        Client asking = new Client();
        WatchStream stream = bed.open(asking);
        stream.request(all(0, false, false));
        for (int at = 0; at < 200; at++) bed.put("k", "v" + at);
        long asked = bed.source.revision();

        stream.request(new WatchRequest.Progress());

        assertThat(clients.stream().mapToInt(each -> each.events).sum()).isZero();
        int most = 0;
        for (int before = 0; bed.turn(); ) {
            int now = clients.stream().mapToInt(each -> each.events).sum();
            most = Math.max(most, now - before);
            before = now;
        }
        assertThat(most).isLessThanOrEqualTo(LIMITS.turnSteps());
        assertThat(asking.events).isEqualTo(200);
        assertThat(asking.heard.getLast().getWatchId()).isEqualTo(-1);
        assertThat(asking.heard.getLast().getHeader().getRevision()).isEqualTo(asked);
    }

    @Test
    void watchersOfAClientThatReadsNothingCostAPutNothing() {
        WatchStream stream = bed.open(client);
        for (int at = 0; at < 100 * LIMITS.turnSteps(); at++) stream.request(all(0, false, false));
        client.reads = false;
        bed.put("k", "v");
        while (bed.turn()) assertThat(client.events).isLessThanOrEqualTo(LIMITS.waitingResponses());

        bed.put("k", "v");

        int turns = 0;
        while (bed.turn()) turns++;
        assertThat(turns).isEqualTo(1);
    }

    @Test
    void aLaggingWatcherLeavesAtNoMoreCostThanItCame() {
        WatchStream stream = bed.open(client);
        int watchers = 60_000;
        long begun = cpuNanos();
        for (int at = 0; at < watchers; at++) stream.request(all(0, false, false));
        long made = cpuNanos() - begun;
        client.reads = false;
        bed.put("k", "v");
        while (bed.turn()) assertThat(client.reads).isFalse();
        client.reads = true;

        begun = cpuNanos();
        for (int id = 0; id < watchers; id++) stream.request(new WatchRequest.Cancel(id));
        long left = cpuNanos() - begun;

        assertThat(bed.hub.watchers()).isZero();
        assertThat(left).isLessThan(3 * made);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @Test
    void whatFailsForOneClientEndsItsStreamAlone() {
        Client good = new Client();
        Client bad = new Client();
        Client another = new Client();
        for (Client each : List.of(good, bad, another)) bed.open(each).request(all(0, false, false));
        bad.fails = true;

        bed.put("k", "v");
        while (bed.turn()) assertThat(bed.hub.streams()).isEqualTo(2);

        assertThat(bad.brokenOff).isTrue();
        assertThat(bed.thrown)
                .singleElement()
                .satisfies(reason -> assertThat(reason).hasMessage("no connection"));
        assertThat(List.of(good, another)).allMatch(each -> each.events == 1 && !each.brokenOff);
        assertThat(bed.hub.watchers()).isEqualTo(2);
    }

    @Test
    void aStepThatFailsHalfWayEndsAllStreamsOfTheLoopAndTheNextOnesAreServed() throws Exception {
        List<Client> clients = List.of(new Client(), new Client());
        for (Client each : clients) bed.open(each).request(all(0, false, false));
        bed.source.headersFail = true;
        bed.put("k", "v");
        while (bed.turn()) assertThat(clients).allMatch(each -> each.brokenOff);
        assertThat(bed.thrown)
                .singleElement()
                .satisfies(reason -> assertThat(reason).hasMessage("no header"));
        assertThat(bed.hub.streams() + bed.hub.watchers()).isZero();
        bed.source.headersFail = false;
        bed.thrown.clear();

        Client again = new Client();
        bed.open(again).request(all(bed.source.revision(), false, false));
        bed.put("k", "v");
        assertThat(mostAtOnce(again, bed.open(again))).isPositive();

        assertThat(again.events).isEqualTo(2);
    }

    private static WatchLimits withResponseBytes(WatchLimits of, int bytes) {
        return new WatchLimits(
                of.queueBatches(),
                of.queueBytes(),
                of.recentBatches(),
                of.recentBytes(),
                of.waitingResponses(),
                of.waitingBytes(),
                of.roundWatchers(),
                of.roundRecords(),
                of.roundBytes(),
                of.responseRevisions(),
                of.fragmentBytes(),
                of.turnSteps(),
                bytes,
                of.previousBytes());
    }
}
