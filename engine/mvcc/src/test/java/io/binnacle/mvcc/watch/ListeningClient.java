package io.binnacle.mvcc.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.WatchRequest;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRange;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A client that checks every response as it arrives, and reads only when the test allows it. */
final class ListeningClient implements WatchSink {

    /** The client's state for one watcher. */
    private static final class Heard {
        final WatchRequest.Create request;
        final KeyRange range;
        final long from;
        long headerRevision;
        int events;
        boolean inFragments;
        boolean compacted;

        Heard(WatchRequest.Create request, long created) {
            this.request = request;
            Bytes key = request.key().isEmpty() ? Bytes.of(new byte[1]) : request.key();
            this.range = KeyRange.of(key, request.rangeEnd());
            this.from = request.startRevision() == 0 ? created + 1 : request.startRevision();
            this.headerRevision = created;
        }
    }

    private final NaiveHistory history;
    private final LongSupplier compactRevision;
    private final int fragmentBytes;
    private final ArrayDeque<WatchRequest.Create> asked = new ArrayDeque<>();
    private final Map<Long, Heard> watchers = new HashMap<>();
    private final Set<Long> cancelled = new HashSet<>();
    private boolean reads = true;
    private int unread;
    private @Nullable LongAnswer pulled;
    private byte[] pulledBytes = new byte[0];
    private int pulledLength;
    /** Whether the stream was aborted, requiring the client to open a new one. */
    boolean brokenOff;

    long reports;
    long answers;
    /** The header revision of the latest stream-wide progress notification. */
    long reported;

    ListeningClient(NaiveHistory history, LongSupplier compactRevision, int fragmentBytes) {
        this.history = history;
        this.compactRevision = compactRevision;
        this.fragmentBytes = fragmentBytes;
    }

    /** Sets whether the client is reading. If not, the transport buffers one message and then becomes unwritable. */
    void reads(boolean whether) {
        reads = whether;
        if (reads) unread = 0;
    }

    boolean reading() {
        return reads;
    }

    void asks(WatchRequest.Create request) {
        asked.add(request);
    }

    void cancels(long id) {
        cancelled.add(id);
    }

    Long[] ids() {
        return watchers.keySet().toArray(new Long[0]);
    }

    @Override
    public boolean writable() {
        return pulled == null && (reads || unread < 1);
    }

    @Override
    public void send(LongAnswer answer) {
        assertThat(pulled).isNull();
        pulled = answer;
        pulledBytes = new byte[Math.toIntExact(answer.lengthBytes())];
        pulledLength = 0;
    }

    @Override
    public void breakOff() {
        brokenOff = true;
    }

    boolean isPulling() {
        return pulled != null && reads && !brokenOff;
    }

    /** Reads a chunk of a long response and returns whether it was the last. */
    boolean pulls(int bytesMax) {
        LongAnswer answer = pulled;
        if (answer == null || !reads) return false;
        if (pulledLength < pulledBytes.length) {
            try {
                Bytes piece = answer.next(bytesMax);
                assertThat(piece.length()).isBetween(1, bytesMax);
                piece.copyTo(pulledBytes, pulledLength);
                pulledLength += piece.length();
            } catch (IllegalStateException compacted) {
                assertThat(answer.revision()).isLessThanOrEqualTo(compactRevision.getAsLong());
                brokenOff = true;
            }
        }
        if (pulledLength < pulledBytes.length) return false;
        pulled = null;
        send(Bytes.of(pulledBytes));
        return true;
    }

    @Override
    public void send(Bytes message) {
        assertThat(pulled).as("an answer in the middle of another one").isNull();
        if (!reads) unread++;
        answers++;
        try {
            WatchResponse response = WatchResponse.parseFrom(message.asByteBuffer());
            if (response.getCreated()) {
                created(response);
            } else if (response.getCanceled()) {
                cancelled(response);
            } else if (response.getEventsCount() == 0) {
                progress(response);
            } else {
                events(response, message.length());
            }
        } catch (InvalidProtocolBufferException broken) {
            throw new AssertionError(broken);
        }
    }

    private void created(WatchResponse response) {
        WatchRequest.Create request = asked.remove();
        if (response.getWatchId() == -1) {
            assertThat(response.getCanceled()).isTrue();
            assertThat(response.getCancelReason()).isNotEmpty();
            return;
        }
        assertThat(response.getCanceled()).isFalse();
        if (request.watchId() != 0) assertThat(response.getWatchId()).isEqualTo(request.watchId());
        Heard before = watchers.put(
                response.getWatchId(), new Heard(request, response.getHeader().getRevision()));
        assertThat(before).as("an id in use was given again").isNull();
    }

    private void cancelled(WatchResponse response) {
        Heard heard = watcher(response.getWatchId());
        if (response.getCompactRevision() == 0) {
            assertThat(cancelled.remove(response.getWatchId()))
                    .as("a cancel that was asked for")
                    .isTrue();
            watchers.remove(response.getWatchId());
            return;
        }
        assertThat(heard.inFragments).isFalse();
        assertThat(heard.compacted).isFalse();
        heard.compacted = true;
        assertThat(response.getHeader().getRevision()).isZero();
        assertThat(response.getCompactRevision()).isLessThanOrEqualTo(compactRevision.getAsLong());
        List<NaiveHistory.Change> expected = expected(heard);
        if (heard.events > 0) {
            assertThat(expected.get(heard.events - 1).revision()).isLessThan(response.getCompactRevision());
        }
        assertThat(heard.from).isLessThan(response.getCompactRevision());
    }

    private Heard watcher(long id) {
        Heard heard = watchers.get(id);
        assertThat(heard).as("an answer for watcher %d, which is not there", id).isNotNull();
        return java.util.Objects.requireNonNull(heard);
    }

    private List<NaiveHistory.Change> expected(Heard heard) {
        return history.from(heard.from, heard.range, heard.request.noPut(), heard.request.noDelete());
    }

    private void progress(WatchResponse response) {
        reports++;
        long revision = response.getHeader().getRevision();
        if (response.getWatchId() == -1) {
            List<Heard> watching =
                    watchers.values().stream().filter(heard -> !heard.compacted).toList();
            assertThat(watching).as("those that no compaction has ended").isNotEmpty();
            reported = revision;
            for (Heard heard : watching) hasAllUpTo(heard, revision);
        } else {
            Heard heard = watcher(response.getWatchId());
            assertThat(heard.request.progressNotify()).isTrue();
            hasAllUpTo(heard, revision);
        }
    }

    private void hasAllUpTo(Heard heard, long revision) {
        assertThat(heard.compacted).isFalse();
        assertThat(heard.inFragments).isFalse();
        assertThat(revision)
                .isGreaterThanOrEqualTo(heard.headerRevision)
                .isGreaterThanOrEqualTo(heard.request.startRevision());
        heard.headerRevision = revision;
        List<NaiveHistory.Change> expected = expected(heard);
        if (heard.events < expected.size()) {
            assertThat(expected.get(heard.events).revision())
                    .as("an event that a report passed over")
                    .isGreaterThan(revision);
        }
    }

    private void events(WatchResponse response, int bytes) {
        Heard heard = watcher(response.getWatchId());
        assertThat(heard.compacted).isFalse();
        List<NaiveHistory.Change> expected = expected(heard);
        for (Event event : response.getEventsList()) {
            assertThat(heard.events).as("events that did not happen: %s", event).isLessThan(expected.size());
            check(heard, expected.get(heard.events++), event);
        }
        NaiveHistory.Change last = expected.get(heard.events - 1);
        assertThat(response.getHeader().getRevision()).isGreaterThanOrEqualTo(last.revision());
        heard.headerRevision =
                Math.max(heard.headerRevision, response.getHeader().getRevision());
        if (response.getFragment()) {
            assertThat(heard.request.fragment()).isTrue();
            assertThat(response.getEventsCount() == 1 || bytes < fragmentBytes).isTrue();
        } else if (heard.events < expected.size()) {
            assertThat(expected.get(heard.events).revision())
                    .as("a revision in two answers")
                    .isGreaterThan(last.revision());
        }
        heard.inFragments = response.getFragment();
    }

    private void check(Heard heard, NaiveHistory.Change expected, Event event) {
        assertThat(event.toBuilder().clearPrevKv().build()).isEqualTo(expected.event());
        boolean create = event.getKv().getCreateRevision() == event.getKv().getModRevision();
        if (!heard.request.prevKv() || create) {
            assertThat(event.hasPrevKv()).isFalse();
        } else if (event.hasPrevKv() || expected.revision() - 1 >= compactRevision.getAsLong()) {
            assertThat(event.getPrevKv()).isEqualTo(expected.before());
            assertThat(event.hasPrevKv()).isEqualTo(!expected.before().equals(KeyValue.getDefaultInstance()));
        }
    }

    /**
     * Checks, once all activity has stopped, that no event was skipped. Returns true if no watcher is missing anything.
     */
    boolean complete(long revision) {
        boolean reportable = watchers.values().stream().anyMatch(heard -> !heard.compacted);
        for (Heard heard : watchers.values()) {
            reportable &= heard.compacted || heard.request.startRevision() <= revision;
            if (!heard.compacted) {
                assertThat(heard.events).isEqualTo(expected(heard).size());
            }
        }
        assertThat(asked).isEmpty();
        assertThat(cancelled).isEmpty();
        return reportable;
    }
}
