package io.binnacle.api.kv;

import io.binnacle.api.wire.MergedField;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a normal log entry: etcd's InternalRaftRequest, an envelope around one request. The request is kept as
 * the original bytes and decoded when it is applied.
 *
 * @param id field 1; always 0 in entries written by current members
 * @param header field 100; null only in entries written by other software
 * @param request the encoded request, empty for {@link Kind#NONE}
 */
public record RaftRequest(long id, @Nullable RequestHeader header, Kind kind, Bytes request) {

    private static final int HEADER_FIELD = 100;
    private static final int ID = 1 << 3 | Wire.VARINT;
    private static final int HEADER = HEADER_FIELD << 3 | Wire.BYTES;

    /** The request types an envelope can hold, in field number order. */
    public enum Kind {
        /** No known request; the entry is a no-op. */
        NONE(0),
        /**
         * A request for the pre-v3 store (legacy.proto's Request), written by members up to 3.5 and understood by 3.6.
         */
        LEGACY(2),
        RANGE(3),
        PUT(4),
        DELETE_RANGE(5),
        TXN(6),
        COMPACTION(7),
        LEASE_GRANT(8),
        LEASE_REVOKE(9),
        ALARM(10),
        LEASE_CHECKPOINT(11),
        AUTH_ENABLE(1000),
        AUTH_DISABLE(1011),
        /** InternalAuthenticateRequest. */
        AUTHENTICATE(1012),
        AUTH_STATUS(1013),
        AUTH_USER_ADD(1100),
        AUTH_USER_DELETE(1101),
        AUTH_USER_GET(1102),
        AUTH_USER_CHANGE_PASSWORD(1103),
        AUTH_USER_GRANT_ROLE(1104),
        AUTH_USER_REVOKE_ROLE(1105),
        AUTH_USER_LIST(1106),
        AUTH_ROLE_LIST(1107),
        AUTH_ROLE_ADD(1200),
        AUTH_ROLE_DELETE(1201),
        AUTH_ROLE_GET(1202),
        AUTH_ROLE_GRANT_PERMISSION(1203),
        AUTH_ROLE_REVOKE_PERMISSION(1204),
        CLUSTER_VERSION_SET(1300),
        CLUSTER_MEMBER_ATTR_SET(1301),
        DOWNGRADE_INFO_SET(1302),
        DOWNGRADE_VERSION_TEST(9900);

        private static final Kind[] ALL = values();

        private final int field;

        Kind(int field) {
            this.field = field;
        }

        /** The request's field number in the envelope; 0 for {@link #NONE}. */
        public int field() {
            return field;
        }

        /** The kind with this field number, {@link #NONE} if there is none. */
        public static Kind of(int field) {
            if (field <= 11) return field < 2 ? NONE : ALL[field - 1]; // fields 2 to 11 follow NONE without a gap
            for (int index = 11; index < ALL.length; index++) {
                if (ALL[index].field == field) return ALL[index];
            }
            return NONE;
        }
    }

    /**
     * Wraps a request in an envelope, leaving its bytes unchanged. Fields are written in ascending order, as in Go:
     * requests 3 to 11, the header, then requests 1000 and above.
     */
    public static Bytes encode(Kind kind, Bytes request, RequestHeader header) {
        byte[] username = header.usernameUtf8();
        int headerLength = header.encodedLength(username);
        int length = Wire.sizeOfBytesField(HEADER_FIELD, headerLength)
                + (kind == Kind.NONE ? 0 : Wire.sizeOfBytesField(kind.field, request.length()));
        ProtoWriter writer = new ProtoWriter(length);
        if (kind != Kind.NONE && kind.field < HEADER_FIELD) writer.bytesField(kind.field, request);
        writer.message(HEADER_FIELD, headerLength);
        header.encode(writer, username);
        if (kind.field > HEADER_FIELD) writer.bytesField(kind.field, request);
        return writer.take();
    }

    /**
     * Decodes an envelope. No member writes two requests into one, but if there are two, the lower field number wins. A
     * request or header split across several occurrences is merged.
     *
     * <p>Members before 3.6 write legacy requests without an envelope. These always have numeric fields where an
     * envelope has requests, which is how they are distinguished, as in etcd. Such a request is returned as if it had
     * been in an envelope with its ID.
     *
     * @throws io.binnacle.api.wire.ProtoFormatException if the data is neither an envelope nor a legacy request
     */
    public static RaftRequest decode(Bytes data) {
        long id = 0;
        MergedField headerParts = new MergedField();
        Kind kind = Kind.NONE;
        MergedField request = new MergedField();
        boolean bare = false;
        ProtoReader reader = new ProtoReader(data);
        for (int tag; (tag = reader.next()) != 0; ) {
            if (tag == ID) {
                id = reader.varint();
            } else if (tag == HEADER) {
                headerParts.add(reader.bytes());
            } else if ((tag & 7) == Wire.BYTES && Kind.of(ProtoReader.field(tag)) != Kind.NONE) {
                Kind found = Kind.of(ProtoReader.field(tag));
                Bytes part = reader.bytes();
                if (kind == Kind.NONE || found.field < kind.field) {
                    kind = found;
                    request.clear();
                }
                if (kind == found) request.add(part);
            } else {
                bare |= Kind.of(ProtoReader.field(tag)) != Kind.NONE;
                reader.skip(tag);
            }
        }
        if (bare) return new RaftRequest(id, null, Kind.LEGACY, data);
        Bytes header = headerParts.content();
        Bytes body = Objects.requireNonNullElse(request.content(), Bytes.EMPTY);
        return new RaftRequest(id, header == null ? null : RequestHeader.decode(header), kind, body);
    }

    /** The ID the proposer waits on: field 1 if set, otherwise the header's ID, or 0 if neither is set. */
    public long requestId() {
        if (id != 0) return id;
        return header == null ? 0 : header.id();
    }
}
