package io.binnacle.api.kv;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A change to a key as watchers see it: mvccpb.Event, holding encoded pairs.
 *
 * @param delete true for a delete, false for a put
 * @param keyValue the encoded {@link KeyValue}; for a delete, only the key and its modification revision
 * @param previous the encoded previous pair; null if there was none or it was not requested
 */
public record Event(
        boolean delete, Bytes keyValue, @Nullable Bytes previous) {

    public int encodedLength() {
        return Wire.sizeUnlessFalse(1, delete)
                + Wire.sizeOfBytesField(2, keyValue.length())
                + (previous == null ? 0 : Wire.sizeOfBytesField(3, previous.length()));
    }

    public void encode(ProtoWriter to) {
        to.unlessFalse(1, delete);
        to.bytesField(2, keyValue);
        if (previous != null) to.bytesField(3, previous);
    }

    /** Its size as a field of a {@link WatchResponse}, including tag and length. */
    public int fieldLength() {
        return Wire.sizeOfBytesField(WatchResponse.EVENTS_FIELD, encodedLength());
    }

    /** Writes it as that field. */
    public void encodeField(ProtoWriter to) {
        to.message(WatchResponse.EVENTS_FIELD, encodedLength());
        encode(to);
    }
}
