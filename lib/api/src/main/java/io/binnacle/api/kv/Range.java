package io.binnacle.api.kv;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;

/**
 * etcd's RangeRequest. The revision bounds filter the returned pairs; 0 means unbounded.
 *
 * @param key the first key
 * @param rangeEnd the exclusive end; empty for a single key, or {@link #OPEN_END} for all keys from the first onward
 * @param limit the maximum number of pairs to return, 0 for all
 * @param revision the revision to read at; zero or less means the current one
 * @param sortOrder 0 none, 1 ascending, 2 descending; clients may send other values
 * @param sortTarget 0 key, 1 version, 2 create, 3 mod, 4 value; clients may send other values
 * @param serializable whether the read may be served from local state
 * @param keysOnly whether to omit values
 */
public record Range(
        Bytes key,
        Bytes rangeEnd,
        long limit,
        long revision,
        int sortOrder,
        int sortTarget,
        boolean serializable,
        boolean keysOnly,
        boolean countOnly,
        long minModRevision,
        long maxModRevision,
        long minCreateRevision,
        long maxCreateRevision)
        implements Op {

    /** The range end that means no upper bound. */
    public static final Bytes OPEN_END = Bytes.of(new byte[1]);

    private static final int KEY = 1 << 3 | Wire.BYTES;
    private static final int RANGE_END = 2 << 3 | Wire.BYTES;
    private static final int LIMIT = 3 << 3 | Wire.VARINT;
    private static final int REVISION = 4 << 3 | Wire.VARINT;
    private static final int SORT_ORDER = 5 << 3 | Wire.VARINT;
    private static final int SORT_TARGET = 6 << 3 | Wire.VARINT;
    private static final int SERIALIZABLE = 7 << 3 | Wire.VARINT;
    private static final int KEYS_ONLY = 8 << 3 | Wire.VARINT;
    private static final int COUNT_ONLY = 9 << 3 | Wire.VARINT;
    private static final int MIN_MOD_REVISION = 10 << 3 | Wire.VARINT;
    private static final int MAX_MOD_REVISION = 11 << 3 | Wire.VARINT;
    private static final int MIN_CREATE_REVISION = 12 << 3 | Wire.VARINT;
    private static final int MAX_CREATE_REVISION = 13 << 3 | Wire.VARINT;

    /**
     * The range end for a prefix: the first key after all keys with that prefix, or {@link #OPEN_END} if no such key is
     * possible.
     */
    public static Bytes prefixEnd(Bytes prefix) {
        for (int last = prefix.length() - 1; last >= 0; last--) {
            if (prefix.at(last) == -1) continue; // 0xff has no successor
            byte[] next = prefix.slice(0, last + 1).toByteArray();
            next[last]++;
            return Bytes.of(next);
        }
        return OPEN_END;
    }

    /** A read with the same options, but of these keys, at this revision and with this consistency. */
    public Range with(Bytes key, Bytes rangeEnd, long revision, boolean serializable) {
        return new Range(
                key,
                rangeEnd,
                limit,
                revision,
                sortOrder,
                sortTarget,
                serializable,
                keysOnly,
                countOnly,
                minModRevision,
                maxModRevision,
                minCreateRevision,
                maxCreateRevision);
    }

    /** Whether it has a revision bound. */
    public boolean isFiltered() {
        return (minModRevision | maxModRevision | minCreateRevision | maxCreateRevision) != 0;
    }

    /** Whether a pair is within the bounds, which are inclusive. Negative ones are taken literally. */
    public boolean accepts(long modRevision, long createRevision) {
        return (maxModRevision == 0 || modRevision <= maxModRevision)
                && (minModRevision == 0 || modRevision >= minModRevision)
                && (maxCreateRevision == 0 || createRevision <= maxCreateRevision)
                && (minCreateRevision == 0 || createRevision >= minCreateRevision);
    }

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static Range decode(Bytes message) {
        Bytes key = Bytes.EMPTY;
        Bytes rangeEnd = Bytes.EMPTY;
        long limit = 0;
        long revision = 0;
        int sortOrder = 0;
        int sortTarget = 0;
        boolean serializable = false;
        boolean keysOnly = false;
        boolean countOnly = false;
        long minModRevision = 0;
        long maxModRevision = 0;
        long minCreateRevision = 0;
        long maxCreateRevision = 0;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case KEY -> key = reader.bytes();
                case RANGE_END -> rangeEnd = reader.bytes();
                case LIMIT -> limit = reader.varint();
                case REVISION -> revision = reader.varint();
                case SORT_ORDER -> sortOrder = (int) reader.varint();
                case SORT_TARGET -> sortTarget = (int) reader.varint();
                case SERIALIZABLE -> serializable = reader.bool();
                case KEYS_ONLY -> keysOnly = reader.bool();
                case COUNT_ONLY -> countOnly = reader.bool();
                case MIN_MOD_REVISION -> minModRevision = reader.varint();
                case MAX_MOD_REVISION -> maxModRevision = reader.varint();
                case MIN_CREATE_REVISION -> minCreateRevision = reader.varint();
                case MAX_CREATE_REVISION -> maxCreateRevision = reader.varint();
                default -> reader.skip(tag);
            }
        }
        return new Range(
                key,
                rangeEnd,
                limit,
                revision,
                sortOrder,
                sortTarget,
                serializable,
                keysOnly,
                countOnly,
                minModRevision,
                maxModRevision,
                minCreateRevision,
                maxCreateRevision);
    }

    @Override
    public int encodedLength() {
        return Wire.sizeUnlessEmpty(1, key.length())
                + Wire.sizeUnlessEmpty(2, rangeEnd.length())
                + Wire.sizeUnlessZero(3, limit)
                + Wire.sizeUnlessZero(4, revision)
                + Wire.sizeUnlessZero(5, sortOrder)
                + Wire.sizeUnlessZero(6, sortTarget)
                + Wire.sizeUnlessFalse(7, serializable)
                + Wire.sizeUnlessFalse(8, keysOnly)
                + Wire.sizeUnlessFalse(9, countOnly)
                + Wire.sizeUnlessZero(10, minModRevision)
                + Wire.sizeUnlessZero(11, maxModRevision)
                + Wire.sizeUnlessZero(12, minCreateRevision)
                + Wire.sizeUnlessZero(13, maxCreateRevision);
    }

    @Override
    public void encode(ProtoWriter to) {
        to.unlessEmpty(1, key);
        to.unlessEmpty(2, rangeEnd);
        to.unlessZero(3, limit);
        to.unlessZero(4, revision);
        to.unlessZero(5, sortOrder);
        to.unlessZero(6, sortTarget);
        to.unlessFalse(7, serializable);
        to.unlessFalse(8, keysOnly);
        to.unlessFalse(9, countOnly);
        to.unlessZero(10, minModRevision);
        to.unlessZero(11, maxModRevision);
        to.unlessZero(12, minCreateRevision);
        to.unlessZero(13, maxCreateRevision);
    }
}
