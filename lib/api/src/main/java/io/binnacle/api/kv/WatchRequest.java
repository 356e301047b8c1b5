package io.binnacle.api.kv;

import io.binnacle.api.wire.MergedField;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** A client message on a watch stream: etcd's WatchRequest. */
public sealed interface WatchRequest {

    /** An empty message; etcd ignores it. */
    record None() implements WatchRequest {}

    /** Requests a progress notification for the whole stream. */
    record Progress() implements WatchRequest {}

    /** Cancels a watcher. */
    record Cancel(long watchId) implements WatchRequest {}

    /**
     * Creates a watcher.
     *
     * @param key the first key
     * @param rangeEnd the exclusive end; empty for a single key, or one zero byte for all keys from the first onward
     * @param startRevision the first revision to report, or 0 for new events only
     * @param progressNotify whether to send periodic progress notifications while idle
     * @param noPut whether puts are filtered out
     * @param noDelete whether deletes are filtered out
     * @param prevKv whether events include the previous pair
     * @param watchId the client-chosen ID, or 0 to let the server choose
     * @param fragment whether an oversized response may be split
     */
    record Create(
            Bytes key,
            Bytes rangeEnd,
            long startRevision,
            boolean progressNotify,
            boolean noPut,
            boolean noDelete,
            boolean prevKv,
            long watchId,
            boolean fragment)
            implements WatchRequest {

        private static final int KEY = 1 << 3 | Wire.BYTES;
        private static final int RANGE_END = 2 << 3 | Wire.BYTES;
        private static final int START_REVISION = 3 << 3 | Wire.VARINT;
        private static final int PROGRESS_NOTIFY = 4 << 3 | Wire.VARINT;
        private static final int FILTER = 5 << 3 | Wire.VARINT;
        private static final int FILTERS_PACKED = 5 << 3 | Wire.BYTES;
        private static final int PREV_KV = 6 << 3 | Wire.VARINT;
        private static final int WATCH_ID = 7 << 3 | Wire.VARINT;
        private static final int FRAGMENT = 8 << 3 | Wire.VARINT;

        static Create decode(Bytes message) {
            Bytes key = Bytes.EMPTY;
            Bytes rangeEnd = Bytes.EMPTY;
            long startRevision = 0;
            boolean progressNotify = false;
            int filters = 0; // bit 0: NOPUT, bit 1: NODELETE; other filters are ignored
            boolean prevKv = false;
            long watchId = 0;
            boolean fragment = false;
            ProtoReader reader = new ProtoReader(message);
            for (int tag; (tag = reader.next()) != 0; ) {
                switch (tag) {
                    case KEY -> key = reader.bytes();
                    case RANGE_END -> rangeEnd = reader.bytes();
                    case START_REVISION -> startRevision = reader.varint();
                    case PROGRESS_NOTIFY -> progressNotify = reader.bool();
                    case FILTER -> filters |= filter(reader);
                    case FILTERS_PACKED -> {
                        int outer = reader.enter();
                        while (!reader.atEnd()) filters |= filter(reader);
                        reader.leave(outer);
                    }
                    case PREV_KV -> prevKv = reader.bool();
                    case WATCH_ID -> watchId = reader.varint();
                    case FRAGMENT -> fragment = reader.bool();
                    default -> reader.skip(tag);
                }
            }
            return new Create(
                    key,
                    rangeEnd,
                    startRevision,
                    progressNotify,
                    (filters & 1) != 0,
                    (filters & 2) != 0,
                    prevKv,
                    watchId,
                    fragment);
        }

        private static int filter(ProtoReader reader) {
            int number = (int) reader.varint();
            return number == 0 || number == 1 ? 1 << number : 0;
        }
    }

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    static WatchRequest decode(Bytes message) {
        MergedField merged = new MergedField();
        int chosen = merged.readOneof(message, 3);
        @Nullable Bytes request = merged.content();
        if (request == null) return new None();
        return switch (chosen) {
            case 1 -> Create.decode(request);
            case 2 -> new Cancel(ProtoFields.number(request, 1));
            default -> new Progress();
        };
    }
}
