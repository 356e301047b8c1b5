package io.binnacle.sim.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.ResponseOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.sim.client.KeySpan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The simplest possible model of etcd's key operations, used as the oracle for responses. */
final class KvModel {

    /** An operation's response, without headers, and its changes. A rejected operation has neither. */
    record Effect(@Nullable Message response, List<Event> events) {}

    private final NavigableMap<String, KeyValue> state;
    private final long revision;
    private final KvHistory history;
    private final List<Event> events = new ArrayList<>();
    private final List<TxnRequest> succeeding = new ArrayList<>();
    private boolean refused;

    private KvModel(KvHistory history, long after) {
        this.state = history.look(after);
        this.revision = after + 1;
        this.history = history;
    }

    /** The effect an operation would have had immediately after a revision. */
    static Effect judge(Message request, KvHistory history, long after) {
        KvModel model = new KvModel(history, after);
        Message response = model.run(request);
        history.restore(model.events, after);
        return model.refused ? new Effect(null, List.of()) : new Effect(response, model.events);
    }

    /** The request itself, or the reads, puts and deletions in all branches of a transaction. */
    static List<Message> parts(Message request) {
        return parts(request, null);
    }

    /** The same, but only in the branches that this response has taken, if there is one. */
    static List<Message> parts(Message request, @Nullable Message response) {
        if (!(request instanceof TxnRequest txn)) return List.of(request);
        List<Message> parts = new ArrayList<>();
        TxnResponse taken = response instanceof TxnResponse done ? done : null;
        List<RequestOp> ops = new ArrayList<>(taken == null || taken.getSucceeded() ? txn.getSuccessList() : List.of());
        if (taken == null || !taken.getSucceeded()) ops.addAll(txn.getFailureList());
        for (int at = 0; at < ops.size(); at++) {
            RequestOp op = ops.get(at);
            if (op.hasRequestRange()) parts.add(op.getRequestRange());
            if (op.hasRequestPut()) parts.add(op.getRequestPut());
            if (op.hasRequestDeleteRange()) parts.add(op.getRequestDeleteRange());
            if (op.hasRequestTxn())
                parts.addAll(parts(
                        op.getRequestTxn(),
                        taken == null ? null : taken.getResponses(at).getResponseTxn()));
        }
        return List.copyOf(parts);
    }

    /** A transaction and all those within it; nothing for another request. */
    static Stream<TxnRequest> txns(Message request) {
        if (!(request instanceof TxnRequest txn)) return Stream.empty();
        return Stream.concat(
                Stream.of(txn), ops(txn).filter(RequestOp::hasRequestTxn).flatMap(op -> txns(op.getRequestTxn())));
    }

    static Stream<RequestOp> ops(TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream());
    }

    /** Whether a member may answer from its own state, which may be old. */
    static boolean isSerializable(Message request) {
        if (!(request instanceof TxnRequest txn))
            return request instanceof RangeRequest range && range.getSerializable();
        return ops(txn).findAny().isPresent()
                && ops(txn).allMatch(op -> op.getRequestRange().getSerializable());
    }

    private Message run(Message request) {
        return switch (request) {
            case PutRequest put -> put(put);
            case DeleteRangeRequest delete -> delete(delete);
            case RangeRequest range -> range(range);
            case TxnRequest txn -> {
                // all comparisons come first, also those of nested transactions
                txns(txn)
                        .filter(each -> each.getCompareList().stream().allMatch(this::holds))
                        .forEach(succeeding::add);
                yield txn(txn);
            }
            default -> throw new IllegalStateException("not a KV request: " + request.getClass());
        };
    }

    private PutResponse put(PutRequest put) {
        String key = KvHistory.name(put.getKey());
        KeyValue there = state.get(key);
        if (history.at(key, revision - 1) == null && (put.getIgnoreValue() || put.getIgnoreLease())) {
            refused = true;
            return PutResponse.getDefaultInstance();
        }
        KeyValue old = there == null ? KeyValue.getDefaultInstance() : there;
        KeyValue after = KeyValue.newBuilder()
                .setKey(put.getKey())
                .setValue(put.getIgnoreValue() ? old.getValue() : put.getValue())
                .setLease(put.getIgnoreLease() ? old.getLease() : put.getLease())
                .setModRevision(revision)
                .setCreateRevision(there == null ? revision : old.getCreateRevision())
                .setVersion(old.getVersion() + 1)
                .build();
        state.put(key, after);
        events.add(Event.newBuilder().setKv(after).build());
        PutResponse.Builder response = PutResponse.newBuilder();
        if (put.getPrevKv() && there != null) response.setPrevKv(there);
        return response.build();
    }

    private DeleteRangeResponse delete(DeleteRangeRequest delete) {
        DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder();
        List<KeyValue> found = List.copyOf(within(state, delete.getKey(), delete.getRangeEnd()));
        for (KeyValue pair : found) {
            state.remove(KvHistory.name(pair.getKey()));
            Event.Builder event = Event.newBuilder().setType(Event.EventType.DELETE);
            event.getKvBuilder().setKey(pair.getKey()).setModRevision(revision);
            events.add(event.build());
            if (delete.getPrevKv()) response.addPrevKvs(pair);
        }
        return response.setDeleted(found.size()).build();
    }

    private RangeResponse range(RangeRequest range) {
        refused |= range.getRevision() >= revision;
        Collection<KeyValue> found = range.getRevision() > 0
                ? history.pairs(range.getKey(), range.getRangeEnd(), range.getRevision())
                : within(state, range.getKey(), range.getRangeEnd());
        RangeResponse.Builder response = RangeResponse.newBuilder().setCount(found.size());
        if (range.getCountOnly()) return response.build();
        List<KeyValue> wanted = new ArrayList<>(found);
        wanted.removeIf(pair -> !within(pair, range));
        long limit = range.getLimit() > 0 ? range.getLimit() : Long.MAX_VALUE;
        // Without an order or a filter, etcd sorts only one pair more than it returns.
        if (range.getSortOrderValue() == 0 && !isFiltered(range) && wanted.size() > limit)
            wanted.subList((int) limit + 1, wanted.size()).clear();
        wanted.sort(order(range));
        for (KeyValue pair : wanted) {
            if (response.getKvsCount() == limit) break;
            response.addKvs(range.getKeysOnly() ? bare(pair, range) : pair);
        }
        return response.setMore(wanted.size() > limit).build();
    }

    static boolean isFiltered(RangeRequest range) {
        return (range.getMinModRevision()
                        | range.getMaxModRevision()
                        | range.getMinCreateRevision()
                        | range.getMaxCreateRevision())
                != 0;
    }

    private static boolean within(KeyValue pair, RangeRequest range) {
        return pair.getModRevision() >= range.getMinModRevision()
                && pair.getCreateRevision() >= range.getMinCreateRevision()
                && (range.getMaxModRevision() == 0 || pair.getModRevision() <= range.getMaxModRevision())
                && (range.getMaxCreateRevision() == 0 || pair.getCreateRevision() <= range.getMaxCreateRevision());
    }

    /** Pairs that tie on the sort target stay in key order. */
    private static Comparator<KeyValue> order(RangeRequest range) {
        Comparator<KeyValue> order = switch (range.getSortTarget()) {
            case KEY, UNRECOGNIZED ->
                Comparator.comparing(KeyValue::getKey, ByteString.unsignedLexicographicalComparator());
            case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
            case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
            case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
            case VALUE -> Comparator.comparing(KeyValue::getValue, ByteString.unsignedLexicographicalComparator());
        };
        return range.getSortOrder() == RangeRequest.SortOrder.DESCEND ? order.reversed() : order;
    }

    /** Leases are included only if the values had to be read. */
    private static KeyValue bare(KeyValue pair, RangeRequest range) {
        KeyValue.Builder bare = pair.toBuilder().clearValue();
        return (range.getSortTarget() == RangeRequest.SortTarget.VALUE ? bare : bare.clearLease()).build();
    }

    private TxnResponse txn(TxnRequest txn) {
        boolean succeeded = succeeding.contains(txn);
        TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(succeeded);
        for (RequestOp op : succeeded ? txn.getSuccessList() : txn.getFailureList()) {
            ResponseOp.Builder one = ResponseOp.newBuilder();
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> one.setResponseRange(range(op.getRequestRange()));
                case REQUEST_PUT -> one.setResponsePut(put(op.getRequestPut()));
                case REQUEST_DELETE_RANGE -> one.setResponseDeleteRange(delete(op.getRequestDeleteRange()));
                case REQUEST_TXN -> one.setResponseTxn(txn(op.getRequestTxn()));
                case REQUEST_NOT_SET -> refused = true;
            }
            response.addResponses(one);
        }
        return response.build();
    }

    /**
     * A range comparison must hold for every key in the range. An empty range is compared as one all-zero pair, which
     * has no value.
     */
    private boolean holds(Compare compare) {
        Collection<KeyValue> pairs = within(state, compare.getKey(), compare.getRangeEnd());
        if (pairs.isEmpty()) {
            return compare.getTarget() != Compare.CompareTarget.VALUE && holds(compare, KeyValue.getDefaultInstance());
        }
        return pairs.stream().allMatch(pair -> holds(compare, pair));
    }

    private static boolean holds(Compare compare, KeyValue pair) {
        int order = switch (compare.getTarget()) {
            case VERSION -> Long.compare(pair.getVersion(), compare.getVersion());
            case CREATE -> Long.compare(pair.getCreateRevision(), compare.getCreateRevision());
            case MOD -> Long.compare(pair.getModRevision(), compare.getModRevision());
            case LEASE -> Long.compare(pair.getLease(), compare.getLease());
            case VALUE -> ByteString.unsignedLexicographicalComparator().compare(pair.getValue(), compare.getValue());
            case UNRECOGNIZED -> throw new IllegalStateException("unsupported comparison");
        };
        return switch (compare.getResult()) {
            case EQUAL -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
            case UNRECOGNIZED -> throw new IllegalStateException("an unknown comparison");
        };
    }

    /** The values of a state within a range, in the order of their keys. */
    static <V> Collection<V> within(NavigableMap<String, V> state, ByteString key, ByteString rangeEnd) {
        KeySpan range = KeySpan.of(key, rangeEnd);
        return range.isEmpty()
                ? List.of()
                : state.subMap(range.from(), range.to()).values();
    }
}
