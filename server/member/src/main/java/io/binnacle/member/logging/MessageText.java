package io.binnacle.member.logging;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.etcdserverpb.InternalRaftRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RequestHeader;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ApiDescriptors;
import io.binnacle.base.Bytes;
import io.binnacle.base.LineText;
import io.binnacle.base.text.RawText;
import io.binnacle.member.apply.OddText;
import java.util.Collection;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Formats requests as etcd logs them: in the text format of Go's protobuf library, but with lengths instead of values
 * and without passwords or tokens. The text's length and the cost of building it are bounded, whatever the client sent.
 * Intended for infrequent log lines.
 */
public final class MessageText {

    private static final HexFormat HEX = HexFormat.of();

    private MessageText() {}

    /** Formats a request from the log, including its header. */
    public static String of(RaftRequest request) {
        LineText text = new LineText();
        switch (request.kind()) {
            case PUT -> operation(text, request, "put:<", Put.decode(request.request()));
            case TXN -> operation(text, request, "txn:<", Txn.decode(request.request()));
            default -> other(text, request);
        }
        return text.toString();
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

    private static void operation(LineText text, RaftRequest request, String opening, Op operation) {
        header(text.add("header:<"), request.header());
        new OperationText(text.add("> ").add(opening)).add(operation);
        text.add(">");
    }

    private static void header(LineText text, @Nullable RequestHeader header) {
        if (header == null) return;
        text.name("ID").add(Long.toUnsignedString(header.id()));
        if (!header.username().isEmpty()) text.name("username").quote(Bytes.of(RawText.bytes(header.username())));
        if (header.authRevision() != 0) text.name("auth_revision").add(Long.toString(header.authRevision()));
    }

    private static void other(LineText text, RaftRequest request) {
        ApiDescriptors.load();
        FieldDescriptor field = InternalRaftRequest.getDescriptor()
                .findFieldByNumber(request.kind().field());
        Message message = field == null ? null : message(field, request.request());
        String part = message == null ? null : part(message);
        header(text.add(part == null ? "header:{" : "header:<"), request.header());
        text.add(part == null ? "}" : ">");
        if (field == null || message == null) return;
        text.name(field.getName());
        if (part != null) {
            text.add("<").add(part).add(">");
        } else {
            text.add("{");
            fields(text, message);
            text.add("}");
        }
    }

    /** Parses the request. Returns null if it is malformed, which the code that applied it has already reported. */
    private static @Nullable Message message(FieldDescriptor field, Bytes request) {
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) return null;
        try {
            return OddText.parse(
                    request,
                    InternalRaftRequest.newBuilder()
                            .newBuilderForField(field)
                            .build()
                            .getParserForType());
        } catch (InvalidProtocolBufferException unreadable) {
            return null;
        }
    }

    /** The loggable part of requests that are not logged in full. Password hashes and token prefixes are omitted. */
    private static @Nullable String part(Message request) {
        return switch (request) {
            case LeaseGrantRequest grant -> "ttl:" + grant.getTTL() + "-second id:" + HEX.toHexDigits(grant.getID());
            case LeaseRevokeRequest revoke -> "id:" + HEX.toHexDigits(revoke.getID());
            case InternalAuthenticateRequest login -> "name:" + login.getName();
            case AuthUserAddRequest user -> "name:" + user.getName();
            case AuthUserChangePasswordRequest user -> "name:" + user.getName();
            default -> null;
        };
    }

    private static void fields(LineText text, Message message) {
        message.getAllFields().forEach((field, value) -> {
            if (field.isRepeated()) {
                for (Object one : (Collection<?>) value) field(text, field, one);
            } else {
                field(text, field, value);
            }
        });
    }

    private static void field(LineText text, FieldDescriptor field, Object value) {
        if (text.isFull()) return;
        text.name(field.getName());
        switch (value) {
            case Message inner -> {
                fields(text.add("{"), inner);
                text.add("}");
            }
            case ByteString bytes -> text.quote(Bytes.of(bytes.toByteArray()));
            case String string -> text.quote(Bytes.of(RawText.bytes(string)));
            case EnumValueDescriptor word ->
                text.add(word.getIndex() < 0 ? Integer.toString(word.getNumber()) : word.getName());
            case Long number
            when field.getType() == FieldDescriptor.Type.UINT64 -> text.add(Long.toUnsignedString(number));
            default -> text.add(value.toString());
        }
    }
}
