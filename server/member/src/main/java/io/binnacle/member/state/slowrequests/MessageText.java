package io.binnacle.member.state.slowrequests;

import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RequestHeader;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoText;
import io.binnacle.base.Bytes;
import io.binnacle.base.LineText;
import io.binnacle.base.text.RawText;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Formats requests as etcd logs them: in the text format of Go's protobuf library, but with lengths instead of values
 * and without passwords or tokens. The text's length and the cost of building it are bounded, whatever the client sent.
 * The core thread calls this, so it must not load protobuf's descriptors.
 */
public final class MessageText {

    private static final HexFormat HEX = HexFormat.of();

    private MessageText() {}

    /** Formats a request from the log, including its header. */
    public static String of(RaftRequest request) {
        try {
            String summary = summary(request.kind(), request.request());
            if (summary == null) return whole(request);
            String name = request.kind().name().toLowerCase(Locale.ROOT);
            return header("<", request.header(), ">")
                    .name(name)
                    .add("<" + summary + ">")
                    .toString();
        } catch (ProtoFormatException malformed) { // a request can be refused before it is parsed
            return header("{", request.header(), "}").toString();
        }
    }

    /** Formats a key-value request, without a header. */
    public static String of(Op request) {
        LineText text = new LineText();
        new OperationText(text).add(request);
        return text.toString();
    }

    /** Formats client-supplied text, such as a user name. */
    public static String of(String words) {
        return new LineText().add(words).toString();
    }

    private static String whole(RaftRequest request) {
        LineText text = header("{", request.header(), "}");
        ProtoText.addField(
                text, "etcdserverpb.InternalRaftRequest", request.kind().field(), request.request());
        return text.toString();
    }

    private static LineText header(String opening, @Nullable RequestHeader header, String closing) {
        LineText text = new LineText().name("header").add(opening);
        if (header == null) return text.add(closing);
        text.name("ID").add(Long.toUnsignedString(header.id()));
        if (!header.username().isEmpty()) text.name("username").quote(Bytes.of(RawText.bytes(header.username())));
        if (header.authRevision() != 0) text.name("auth_revision").add(Long.toString(header.authRevision()));
        return text.add(closing);
    }

    /** What is shown of requests that are not logged in full; null for the others. */
    private static @Nullable String summary(RaftRequest.Kind kind, Bytes request) {
        return switch (kind) {
            case PUT -> of(Put.decode(request));
            case TXN -> of(Txn.decode(request));
            case LEASE_GRANT ->
                "ttl:" + ProtoFields.number(request, LeaseGrantRequest.TTL_FIELD_NUMBER) + "-second "
                        + leaseId(request, LeaseGrantRequest.ID_FIELD_NUMBER);
            case LEASE_REVOKE -> leaseId(request, LeaseRevokeRequest.ID_FIELD_NUMBER);
            case AUTHENTICATE -> userName(request, InternalAuthenticateRequest.NAME_FIELD_NUMBER);
            case AUTH_USER_ADD -> userName(request, AuthUserAddRequest.NAME_FIELD_NUMBER);
            case AUTH_USER_CHANGE_PASSWORD -> userName(request, AuthUserChangePasswordRequest.NAME_FIELD_NUMBER);
            default -> null;
        };
    }

    private static String leaseId(Bytes request, int field) {
        return "id:" + HEX.toHexDigits(ProtoFields.number(request, field));
    }

    private static String userName(Bytes request, int field) {
        return "name:" + RawText.of(ProtoFields.bytes(request, field));
    }
}
