package io.binnacle.etcd.tracing;

import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.kv.WatchRequest;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.RequestCheck;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import org.jspecify.annotations.Nullable;

/** The span name and request attributes for a unit of work, named as in etcd. */
record WorkFacts(String name, Attributes attributes) {
    private WorkFacts(String name, AttributesBuilder attributes) {
        this(name, attributes.build());
    }

    /**
     * Describes a unit of work, given the name that services use for it. Returns null if the work has no span of its
     * own or the request is malformed.
     */
    static @Nullable WorkFacts of(String work, Bytes request) {
        try {
            return switch (work) {
                case "PUT" ->
                    new WorkFacts(
                            "put",
                            Attributes.builder()
                                    .put("key", Put.decode(request).key().toUtf8()));
                case "RANGE" -> range(Range.decode(request));
                case "RANGE_STREAM" -> new WorkFacts("range_streaming", rangeFacts(Range.decode(request)));
                case "DELETE_RANGE" -> deleteRange(DeleteRange.decode(request));
                case "TXN" -> txn(Txn.decode(request));
                case "COMPACTION" -> compaction(Compaction.decode(request));
                case "LEASE_GRANT" ->
                    new WorkFacts(
                            "lease_grant",
                            Attributes.builder()
                                    .put("id", ProtoFields.number(request, 2))
                                    .put("ttl", ProtoFields.number(request, 1)));
                case "LEASE_REVOKE" ->
                    new WorkFacts("lease_revoke", Attributes.builder().put("id", ProtoFields.number(request, 1)));
                case "LEASE_RENEW" ->
                    new WorkFacts("lease_renew", Attributes.builder().put("id", ProtoFields.number(request, 1)));
                case "WATCH" ->
                    WatchRequest.decode(request) instanceof WatchRequest.Create create ? watch(create) : null;
                default -> null;
            };
        } catch (ProtoFormatException malformed) {
            return null; // the service reports the error to the client
        }
    }

    private static WorkFacts range(Range request) {
        return new WorkFacts("range", rangeFacts(request).put("keys_only", request.keysOnly()));
    }

    private static AttributesBuilder rangeFacts(Range request) {
        return Attributes.builder()
                .put("range_begin", request.key().toUtf8())
                .put("range_end", request.rangeEnd().toUtf8())
                .put("rev", request.revision())
                .put("limit", request.limit())
                .put("count_only", request.countOnly());
    }

    private static WorkFacts deleteRange(DeleteRange request) {
        return new WorkFacts(
                "delete_range",
                Attributes.builder()
                        .put("range_begin", request.key().toUtf8())
                        .put("range_end", request.rangeEnd().toUtf8()));
    }

    private static WorkFacts compaction(Compaction request) {
        return new WorkFacts(
                "compact",
                Attributes.builder().put("is_physical", request.physical()).put("rev", request.revision()));
    }

    private static WorkFacts watch(WatchRequest.Create request) {
        return new WorkFacts(
                "watch",
                Attributes.builder()
                        .put("key", request.key().toUtf8())
                        .put("range_end", request.rangeEnd().toUtf8())
                        .put("start_rev", request.startRevision())
                        .put("progress_notify", request.progressNotify())
                        .put("prev_kv", request.prevKv())
                        .put("fragment", request.fragment()));
    }

    private static WorkFacts txn(Txn request) {
        AttributesBuilder facts = Attributes.builder()
                .put(
                        "compare_first_key",
                        request.compares().isEmpty()
                                ? ""
                                : request.compares().getFirst().key().toUtf8())
                .put("compare_len", request.compares().size())
                .put("success_len", request.success().size())
                .put("failure_len", request.failure().size())
                .put("read_only", RequestCheck.readOnly(request));
        switch (request.success().isEmpty() ? new Op.None() : request.success().getFirst()) {
            case Range first -> first(facts, first.key(), "range", -1);
            case Put first -> first(facts, first.key(), "put", first.lease());
            case DeleteRange first -> first(facts, first.key(), "delete_range", -1);
            case Txn unused -> first(facts, Bytes.EMPTY, "", -1);
            case Op.None unused -> first(facts, Bytes.EMPTY, "", -1);
        }
        return new WorkFacts("txn", facts);
    }

    private static void first(AttributesBuilder facts, Bytes key, String type, long lease) {
        facts.put("success_first_key", key.toUtf8())
                .put("success_first_type", type)
                .put("success_first_lease", lease);
    }
}
