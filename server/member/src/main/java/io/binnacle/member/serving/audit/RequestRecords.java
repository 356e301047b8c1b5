package io.binnacle.member.serving.audit;

import static io.binnacle.api.wire.ProtoFields.bytes;
import static io.binnacle.api.wire.ProtoFields.number;

import io.binnacle.api.audit.AuditRecord;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.ReportText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes audit records from encoded requests. It picks the fields that may be recorded by their numbers in etcd's
 * messages, so that no value or password can reach the audit log.
 */
final class RequestRecords {
    /** Of one transaction. The default of {@code --max-txn-ops} is 128, but transactions nest. */
    static final int STEPS_MAX = 1024;

    private RequestRecords() {}

    /** For a request that has taken effect and changed no key. Null if it is not worth a record. */
    static @Nullable AuditRecord ofEntry(RaftRequest.Kind kind, Bytes request) {
        try {
            return read(kind, request);
        } catch (ProtoFormatException odd) {
            return new AuditRecord(op(kind)); // apply has used another parser, and no record may stop the member
        }
    }

    private static @Nullable AuditRecord read(RaftRequest.Kind kind, Bytes request) {
        return switch (kind) {
            case COMPACTION -> new AuditRecord("compact").with("below", number(request, 1));
            case LEASE_GRANT ->
                new AuditRecord("lease-grant")
                        .withId("lease", number(request, 2))
                        .with("ttl", number(request, 1));
            case LEASE_REVOKE -> revocation(request);
            case ALARM -> alarm(request);
            case AUTH_ENABLE, AUTH_DISABLE -> new AuditRecord(op(kind));
            case AUTHENTICATE,
                    AUTH_USER_ADD,
                    AUTH_USER_DELETE,
                    AUTH_USER_CHANGE_PASSWORD,
                    AUTH_ROLE_ADD,
                    AUTH_ROLE_DELETE -> named(kind, request);
            case AUTH_USER_GRANT_ROLE, AUTH_USER_REVOKE_ROLE ->
                named(kind, request).with("role", bytes(request, 2));
            case AUTH_ROLE_GRANT_PERMISSION -> grant(named(kind, request), request);
            case AUTH_ROLE_REVOKE_PERMISSION -> range(named(kind, request), request, 2);
            case CLUSTER_MEMBER_ATTR_SET ->
                new AuditRecord("member-start")
                        .withId("member", number(request, 1))
                        .with("name", bytes(bytes(request, 2), 1));
            case CLUSTER_VERSION_SET -> new AuditRecord("cluster-version").with("version", bytes(request, 1));
            case DOWNGRADE_INFO_SET -> new AuditRecord("downgrade").with("version", bytes(request, 2));
            case NONE,
                    LEGACY,
                    RANGE,
                    PUT,
                    DELETE_RANGE,
                    TXN,
                    LEASE_CHECKPOINT,
                    AUTH_STATUS,
                    AUTH_USER_GET,
                    AUTH_USER_LIST,
                    AUTH_ROLE_LIST,
                    AUTH_ROLE_GET,
                    DOWNGRADE_VERSION_TEST -> null;
        };
    }

    /** For an entry that was refused. Only the requests for keys have been parsed by then. */
    static AuditRecord ofDenied(RaftRequest.Kind kind, Bytes request) {
        AuditRecord record = new AuditRecord("denied").with("method", op(kind));
        if (kind == RaftRequest.Kind.PUT) return record.with("key", bytes(request, 1));
        return kind == RaftRequest.Kind.DELETE_RANGE ? range(record, request, 1) : record;
    }

    /** Adds what a call of this method asks for. */
    static AuditRecord ofCall(AuditRecord record, String method, Bytes request) {
        try {
            return switch (method) {
                case "Range", "RangeStream", "DeleteRange" -> range(record, request, 1);
                case "Put", "Leader", "Observe" -> record.with("key", bytes(request, 1));
                case "Watch" -> range(record, message(request, 1), 1);
                case "Txn" -> reads(record, Txn.decode(request));
                case "MemberRemove", "MemberUpdate", "MemberPromote", "MoveLeader" ->
                    record.withId("member", number(request, 1));
                default -> record;
            };
        } catch (ProtoFormatException malformed) {
            return record; // the service refuses it
        }
    }

    /** The keys that a transaction compares, and those that either branch reads. */
    private static AuditRecord reads(AuditRecord record, Txn whole) {
        List<AuditRecord> steps = new ArrayList<>();
        ArrayDeque<Op> open = new ArrayDeque<>(List.of(whole));
        while (!open.isEmpty() && steps.size() < STEPS_MAX) {
            Op op = open.remove();
            if (op instanceof Range range) {
                steps.add(new AuditRecord("range").with("key", range.key()).with("end", range.rangeEnd()));
            } else if (op instanceof Txn txn) {
                txn.compares()
                        .forEach(each -> steps.add(new AuditRecord("compare")
                                .with("key", each.key())
                                .with("end", each.rangeEnd())));
                open.addAll(txn.success());
                open.addAll(txn.failure());
            }
        }
        return record.with("steps", steps).with("more", open.size());
    }

    static AuditRecord revocation(Bytes request) {
        return new AuditRecord("lease-revoke").withId("lease", number(request, 1));
    }

    private static @Nullable AuditRecord alarm(Bytes request) {
        int action = (int) number(request, 1);
        if (action == AlarmRequest.AlarmAction.GET_VALUE) return null;
        return new AuditRecord(action == AlarmRequest.AlarmAction.ACTIVATE_VALUE ? "alarm" : "disarm")
                .withId("member", number(request, 2))
                .with("alarm", Objects.toString(AlarmType.forNumber((int) number(request, 3)), ""));
    }

    private static AuditRecord grant(AuditRecord record, Bytes request) {
        Bytes permission = message(request, 2);
        return range(record, permission, 2)
                .with("permission", Objects.toString(Permission.Type.forNumber((int) number(permission, 1)), ""));
    }

    /** A message may come in parts, which count together. */
    private static Bytes message(Bytes request, int field) {
        return Objects.requireNonNullElse(ProtoFields.message(request, field), Bytes.EMPTY);
    }

    private static AuditRecord named(RaftRequest.Kind kind, Bytes request) {
        return new AuditRecord(op(kind)).with("name", bytes(request, 1));
    }

    private static AuditRecord range(AuditRecord record, Bytes message, int keyField) {
        return record.with("key", bytes(message, keyField)).with("end", bytes(message, keyField + 1));
    }

    private static String op(RaftRequest.Kind kind) {
        return ReportText.of(kind).replace('_', '-');
    }
}
