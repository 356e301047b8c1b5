package io.binnacle.prove.extremes;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import io.binnacle.prove.client.Methods;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Generates calls to every method. Messages are constrained only enough to keep two members comparable and serving: no
 * lease expires during the run, no id is chosen at random, no call waits for a lock, and new members do not vote.
 */
final class ExtremeCalls {
    private static final long TTL_SECONDS_MIN = 100_000;
    /** The maximum number of messages a streaming client sends before it reads. */
    private static final int STREAMED_MAX = 4;
    /** Each of these takes longer than a hundred other calls. */
    private static final Set<String> SLOW =
            Set.of("Defragment", "Snapshot", "UserAdd", "UserChangePassword", "Authenticate", "Downgrade");

    private static final List<String> FIELDS =
            List.of("token", "authorization", "hasleader", "client-api-version", "x-forwarded-for", "user-agent-x");

    /**
     * Messages that must not be mutated. Members dial their URLs, which must stay on this machine; a missing lease
     * would be replaced by a random one; and unusual alarms crash etcd.
     */
    private static final Set<String> INTACT =
            Set.of("MemberAdd", "MemberUpdate", "LeaseGrant", "Lock", "Campaign", "Proclaim", "Resign", "Alarm");

    private final ExtremeValues values;
    private int names;

    /**
     * One call.
     *
     * @param messages the messages to send, in order; exactly one unless the client streams
     * @param shown the first message in readable form
     * @param metadata header fields
     */
    record Request(MethodDescriptor method, List<byte[]> messages, String shown, Map<String, String> metadata) {
        String path() {
            return Methods.path(method);
        }

        boolean streams() {
            return method.isServerStreaming() || method.isClientStreaming();
        }
    }

    ExtremeCalls(ExtremeValues values) {
        this.values = values;
    }

    Request next() {
        MethodDescriptor method = values.any(Methods.ALL);
        while (SLOW.contains(method.getName()) && !values.seldom(10)) method = values.any(Methods.ALL);
        DynamicMessage first = message(method);
        List<byte[]> messages =
                new ArrayList<>(List.of(isIntact(method) ? first.toByteArray() : values.encoded(first)));
        while (method.isClientStreaming() && messages.size() < STREAMED_MAX && !values.seldom(2)) {
            messages.add(values.encoded(message(method)));
        }
        Map<String, String> metadata = values.seldom(10) ? metadata() : Map.of();
        return new Request(method, messages, first.toString(), metadata);
    }

    private Map<String, String> metadata() {
        String field = values.any(FIELDS);
        boolean token = field.equals("token") || field.equals("authorization");
        return Map.of(field, printable((token ? ExtremesProof.SECRET : "") + values.text()));
    }

    /** Restricts text to what gRPC's own client can send. Other bytes are sent over raw connections. */
    private static String printable(String text) {
        String plain = text.replaceAll("[^ -~]", "");
        return plain.substring(0, Math.min(plain.length(), 4_000));
    }

    /** Whether the method's messages must not be mutated. */
    static boolean isIntact(MethodDescriptor method) {
        return INTACT.contains(method.getName());
    }

    DynamicMessage message(MethodDescriptor method) {
        return tamed(method.getName(), values.message(method.getInputType()));
    }

    private DynamicMessage tamed(String method, DynamicMessage message) {
        Descriptor type = message.getDescriptorForType();
        return switch (method) {
            case "LeaseGrant" -> {
                long ttl = (long) message.getField(type.findFieldByName("TTL"));
                DynamicMessage lasting = ttl >= TTL_SECONDS_MIN ? message : with(message, "TTL", TTL_SECONDS_MIN);
                yield notZero(lasting, "ID");
            }
            case "MemberAdd" -> with(message, "isLearner", true);
            case "Lock", "Campaign" ->
                with(notZero(message, "lease"), "name", ByteString.copyFromUtf8("name" + names++));
            case "Proclaim", "Resign" -> {
                FieldDescriptor leader = type.findFieldByName("leader");
                yield message.hasField(leader)
                        ? with(message, "leader", notZero((DynamicMessage) message.getField(leader), "lease"))
                        : message;
            }
            default -> message;
        };
    }

    private static DynamicMessage notZero(DynamicMessage message, String field) {
        return (long) message.getField(message.getDescriptorForType().findFieldByName(field)) == 0
                ? with(message, field, 1L)
                : message;
    }

    private static DynamicMessage with(DynamicMessage message, String name, Object value) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        return message.toBuilder().setField(field, value).build();
    }
}
