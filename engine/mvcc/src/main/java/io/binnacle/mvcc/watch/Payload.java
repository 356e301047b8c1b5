package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.Event;
import io.binnacle.api.kv.WatchResponse;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The events of one response, shared by all watchers that receive exactly these events. Only the watch id
 * differs, and if that matches too (most streams have a single watcher with id 0), the whole message is shared. Use
 * from one thread at a time.
 */
final class Payload {

    private static final int HEADER_FIELD = 1;
    private static final int WATCH_ID_FIELD = 2;
    private static final int FRAGMENT_FIELD = 7;
    private static final int FRAGMENT_BYTES = Wire.sizeUnlessFalse(FRAGMENT_FIELD, true);

    /** The first revision a watcher would miss if it did not receive this payload. */
    final long firstRevision;

    private final Bytes header;
    private final List<Event> events;
    private final int eventBytes;
    private Bytes message = Bytes.EMPTY;
    private long messageId;

    /**
     * Creates the content of a response.
     *
     * @param header the encoded header
     * @param events one or more; the payload takes ownership of the list
     */
    Payload(long firstRevision, Bytes header, List<Event> events) {
        this.firstRevision = firstRevision;
        this.header = header;
        this.events = events;
        int bytes = 0;
        for (int at = 0; at < events.size(); at++) {
            bytes = Math.addExact(bytes, events.get(at).fieldLength());
        }
        this.eventBytes = bytes;
    }

    /** The number of events. */
    int count() {
        return events.size();
    }

    int eventBytes() {
        return eventBytes;
    }

    /** The response for a watcher, unfragmented. */
    Bytes message(long watchId) {
        if (message.isEmpty() || messageId != watchId) {
            message = piece(watchId, 0, events.size(), eventBytes, false);
            messageId = watchId;
        }
        return message;
    }

    /**
     * The response for a watcher, split into fragments smaller than the limit unless a single event is too large. All
     * but the last have the fragment flag set.
     */
    List<Bytes> pieces(long watchId, int limitBytes) {
        Bytes whole = message(watchId);
        if (whole.length() < limitBytes || events.size() < 2) return List.of(whole);
        List<Bytes> pieces = new ArrayList<>();
        int overhead = overhead(watchId) + FRAGMENT_BYTES;
        int from = 0;
        while (from < events.size()) {
            int to = from + 1;
            int bytes = events.get(from).fieldLength();
            while (to < events.size() && overhead + bytes + events.get(to).fieldLength() < limitBytes) {
                bytes += events.get(to++).fieldLength();
            }
            pieces.add(piece(watchId, from, to, bytes, to < events.size()));
            from = to;
        }
        return Collections.unmodifiableList(pieces);
    }

    /** The fields that precede the events in a response. */
    static Bytes head(Bytes header, long watchId, boolean fragment) {
        return new Payload(0, header, List.of()).piece(watchId, 0, 0, 0, fragment);
    }

    private int overhead(long watchId) {
        return Wire.sizeOfBytesField(HEADER_FIELD, header.length()) + Wire.sizeUnlessZero(WATCH_ID_FIELD, watchId);
    }

    /** Produces the same encoding as {@link WatchResponse#encoded}, without re-encoding the header for each watcher. */
    private Bytes piece(long watchId, int from, int to, int bytes, boolean fragment) {
        ProtoWriter out = new ProtoWriter(overhead(watchId) + FRAGMENT_BYTES + bytes);
        out.bytesField(HEADER_FIELD, header);
        out.unlessZero(WATCH_ID_FIELD, watchId);
        out.unlessFalse(FRAGMENT_FIELD, fragment);
        for (int at = from; at < to; at++) events.get(at).encodeField(out);
        return out.take();
    }
}
