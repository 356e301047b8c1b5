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
    private static final int PUT_PREV_KV = 2;
    private static final int DELETED = 2;
    private static final int DELETED_PREV_KVS = 3;
    private static final int TXN_SUCCEEDED = 2;
    private static final int TXN_RESPONSES = 3;
    private static final int RESPONSE_RANGE = 1;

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

    /** Range: one pair. */
    public void rangePair(Bytes keyValue) {
        out.bytesField(RANGE_KVS, keyValue);
    }

    /** The number of bytes {@link #rangePair} writes for a pair of this encoded length. */
    public static int rangePairLength(int keyValueLength) {
        return Wire.sizeOfBytesField(RANGE_KVS, keyValueLength);
    }

    /** Range: the fields after the pairs. */
    public void rangeTotals(boolean more, long count) {
        out.unlessFalse(RANGE_MORE, more);
        out.unlessZero(RANGE_COUNT, count);
    }

    /**
     * Txn: opens a range response and writes its header. A body of the given length must follow; no closing call is
     * needed.
     */
    public void rangeResponse(ResponseHeader header, long bodyBytes) {
        long answer = headerLength(header) + bodyBytes;
        out.tag(TXN_RESPONSES, Wire.BYTES);
        out.varint(Wire.sizeOfTag(RESPONSE_RANGE) + Wire.sizeOfVarint(answer) + answer);
        out.tag(RESPONSE_RANGE, Wire.BYTES);
        out.varint(answer);
        header(header);
    }

    public static int rangeTotalsLength(boolean more, long count) {
        return Wire.sizeUnlessFalse(RANGE_MORE, more) + Wire.sizeUnlessZero(RANGE_COUNT, count);
    }

    /** Put: the previous pair. */
    public void putPrevious(Bytes keyValue) {
        out.bytesField(PUT_PREV_KV, keyValue);
    }

    /** DeleteRange: the number of deleted keys. */
    public void deleted(long count) {
        out.unlessZero(DELETED, count);
    }

    /** DeleteRange: one previous pair. */
    public void deletedPrevious(Bytes keyValue) {
        out.bytesField(DELETED_PREV_KVS, keyValue);
    }

    /** Txn: which branch ran. */
    public void succeeded(boolean succeeded) {
        out.unlessFalse(TXN_SUCCEEDED, succeeded);
    }

    /**
     * Txn: opens the response to one operation. Write its header and body next; responses of a nested transaction may
     * be opened inside it.
     *
     * @return the handle to pass to {@link #endResponse}
     */
    public Open beginResponse(Op op) {
        long response = out.beginLong(TXN_RESPONSES);
        return new Open(response, out.beginLong(op.field()));
    }

    /** Txn: the response to an empty operation. */
    public void emptyResponse() {
        out.message(TXN_RESPONSES, 0);
    }

    /** Txn: closes the response to one operation. */
    public void endResponse(Open open) {
        out.endLong(open.answer);
        out.endLong(open.responseOp);
    }

    /**
     * An operation's open response: the positions of the length prefixes of the ResponseOp and of the response inside
     * it.
     */
    public record Open(long responseOp, long answer) {}
}
