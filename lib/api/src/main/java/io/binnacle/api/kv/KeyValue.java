package io.binnacle.api.kv;

import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;

/**
 * A key-value pair as stored and returned: mvccpb.KeyValue. The static accessors extract one field from an encoded pair
 * without decoding the others. A tombstone record holds only the key.
 *
 * @param createRevision the revision that created the key
 * @param modRevision the revision that wrote this value
 * @param version 1 for the first write since the key was created
 * @param lease the lease the key is attached to, 0 for none
 */
public record KeyValue(Bytes key, long createRevision, long modRevision, long version, Bytes value, long lease) {

    private static final int KEY = 1 << 3 | Wire.BYTES;
    private static final int CREATE_REVISION = 2 << 3 | Wire.VARINT;
    private static final int MOD_REVISION = 3 << 3 | Wire.VARINT;
    private static final int VERSION = 4 << 3 | Wire.VARINT;
    private static final int VALUE = 5 << 3 | Wire.BYTES;
    private static final int LEASE = 6 << 3 | Wire.VARINT;

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static KeyValue decode(Bytes message) {
        Bytes key = Bytes.EMPTY;
        long createRevision = 0;
        long modRevision = 0;
        long version = 0;
        Bytes value = Bytes.EMPTY;
        long lease = 0;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case KEY -> key = reader.bytes();
                case CREATE_REVISION -> createRevision = reader.varint();
                case MOD_REVISION -> modRevision = reader.varint();
                case VERSION -> version = reader.varint();
                case VALUE -> value = reader.bytes();
                case LEASE -> lease = reader.varint();
                default -> reader.skip(tag);
            }
        }
        return new KeyValue(key, createRevision, modRevision, version, value, lease);
    }

    public int encodedLength() {
        return Wire.sizeUnlessEmpty(1, key.length())
                + Wire.sizeUnlessZero(2, createRevision)
                + Wire.sizeUnlessZero(3, modRevision)
                + Wire.sizeUnlessZero(4, version)
                + Wire.sizeUnlessEmpty(5, value.length())
                + Wire.sizeUnlessZero(6, lease);
    }

    /** Writes the fields in ascending order, omitting zero values. */
    public void encode(ProtoWriter to) {
        to.unlessEmpty(1, key);
        to.unlessZero(2, createRevision);
        to.unlessZero(3, modRevision);
        to.unlessZero(4, version);
        to.unlessEmpty(5, value);
        to.unlessZero(6, lease);
    }

    public Bytes encoded() {
        ProtoWriter writer = new ProtoWriter(encodedLength());
        encode(writer);
        return writer.take();
    }

    public static Bytes key(Bytes encoded) {
        return ProtoFields.bytes(encoded, ProtoReader.field(KEY));
    }

    public static Bytes value(Bytes encoded) {
        return ProtoFields.bytes(encoded, ProtoReader.field(VALUE));
    }

    public static long createRevision(Bytes encoded) {
        return ProtoFields.number(encoded, ProtoReader.field(CREATE_REVISION));
    }

    /** The lease of an encoded pair, 0 for none. */
    public static long lease(Bytes encoded) {
        return ProtoFields.number(encoded, ProtoReader.field(LEASE));
    }
}
