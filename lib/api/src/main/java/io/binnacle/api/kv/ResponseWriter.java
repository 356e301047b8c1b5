package io.binnacle.api.kv;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;

/**
 * Writes the fields of RangeResponse, PutResponse, DeleteRangeResponse and TxnResponse around already encoded pairs.
 * Call the methods for a response in the order they are declared here. The static methods compute lengths.
 *
 * <p>Everything after {@link #header} is the response body: the store writes it, and the service prepends the header.
 * Not thread-safe.
 */
public final class ResponseWriter {

    private static final int HEADER = 1;
    private static final int RANGE_KVS = 2;
    private static final int RANGE_MORE = 3;
    private static final int RANGE_COUNT = 4;
    private static final int DELETED = 2;
    private static final int TXN_SUCCEEDED = 2;
    private static final int TXN_RESPONSES = 3;

    /** The kinds of response. */
    public enum Kind {
        RANGE(1, RANGE_KVS),
        PUT(2, 2),
        DELETE_RANGE(3, 3),
        TXN(4, 0);

        /** Its field in ResponseOp. */
        private final int field;
        /** Its own field for pairs, or for previous pairs. A transaction has none. */
        private final int pairField;

        Kind(int field, int pairField) {
            this.field = field;
            this.pairField = pairField;
        }
    }

    private final ProtoWriter out;

    /** Writes to {@code out}, which the caller owns. */
    public ResponseWriter(ProtoWriter out) {
        this.out = out;
    }

    /** Writes the header of any response. An all-zero header is still written, as an empty message. */
    public void header(ResponseHeader header) {
        out.message(HEADER, header.encodedLength());
        header.encode(out);
    }

    public static int headerLength(ResponseHeader header) {
        return Wire.sizeOfBytesField(HEADER, header.encodedLength());
    }

    /** DeleteRange: the number of deleted keys. */
    public void deleted(long count) {
        out.unlessZero(DELETED, count);
    }

    public static int deletedLength(long count) {
        return Wire.sizeUnlessZero(DELETED, count);
    }

    /** Opens one pair of a range, or one previous pair of a write. The encoded pair must follow. */
    public void beginPair(Kind kind, int keyValueLength) {
        out.message(kind.pairField, keyValueLength);
    }

    /** One whole pair. */
    public void pair(Kind kind, Bytes keyValue) {
        out.bytesField(kind.pairField, keyValue);
    }

    /** The number of bytes {@link #pair} writes for a pair of this encoded length, in any kind of response. */
    public static int pairLength(int keyValueLength) {
        return Wire.sizeOfBytesField(RANGE_KVS, keyValueLength);
    }

    /** Range: the fields after the pairs. */
    public void rangeTotals(boolean more, long count) {
        out.unlessFalse(RANGE_MORE, more);
        out.unlessZero(RANGE_COUNT, count);
    }

    public static int rangeTotalsLength(boolean more, long count) {
        return Wire.sizeUnlessFalse(RANGE_MORE, more) + Wire.sizeUnlessZero(RANGE_COUNT, count);
    }

    /** Txn: which branch ran. */
    public void succeeded(boolean succeeded) {
        out.unlessFalse(TXN_SUCCEEDED, succeeded);
    }

    public static int succeededLength(boolean succeeded) {
        return Wire.sizeUnlessFalse(TXN_SUCCEEDED, succeeded);
    }

    /** Txn: opens the response to one operation and writes its header. A body of the given length must follow. */
    public void beginResponse(Kind kind, ResponseHeader header, long bodyBytes) {
        long response = headerLength(header) + bodyBytes;
        out.tag(TXN_RESPONSES, Wire.BYTES);
        out.varint(fieldLength(kind.field, response));
        out.tag(kind.field, Wire.BYTES);
        out.varint(response);
        header(header);
    }

    /** The number of bytes {@link #beginResponse} writes, plus the body. */
    public static long responseLength(Kind kind, ResponseHeader header, long bodyBytes) {
        return fieldLength(TXN_RESPONSES, fieldLength(kind.field, headerLength(header) + bodyBytes));
    }

    private static long fieldLength(int field, long contentBytes) {
        return Wire.sizeOfTag(field) + Wire.sizeOfVarint(contentBytes) + contentBytes;
    }
}
