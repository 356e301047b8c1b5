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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The simplest possible model of etcd's key operations, used as the oracle for responses. */
final class KvModel {

    /** An operation's response, without headers, and its changes. A rejected operation has neither. */
    record Effect(@Nullable Message response, List<Event> events) {}

    private final NavigableMap<String, KeyValue> state;
    private final long revision;
    private final KvHistory history;
    private final List<Event> events = new ArrayList<>();
    /** The previous pair of each changed key, in change order. */
    private final List<Before> before = new ArrayList<>();

    private boolean refused;

    private record Before(String key, @Nullable KeyValue pair) {}

    private KvModel(KvHistory history, long after) {
        this.state = history.look(after);
        this.revision = after + 1;
        this.history = history;
    }

    /** The effect an operation would have had immediately after a revision. */
    static Effect judge(Message request, KvHistory history, long after) {
        KvModel model = new KvModel(history, after);
        Message response = model.run(request);
        model.undo();
        return model.refused ? new Effect(null, List.of()) : new Effect(response, model.events);
    }

    private void undo() {
        for (Before change : before.reversed()) state.compute(change.key(), (_, _) -> change.pair());
    }

    /** The request itself, or the reads, puts and deletions in all branches of a transaction. */
    static List<Message> parts(Message request) {
        if (!(request instanceof TxnRequest txn)) return List.of(request);
        List<Message> parts = new ArrayList<>();
        for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
            for (RequestOp op : branch) {
                if (op.hasRequestRange()) parts.add(op.getRequestRange());
                if (op.hasRequestPut()) parts.add(op.getRequestPut());
                if (op.hasRequestDeleteRange()) parts.add(op.getRequestDeleteRange());
                if (op.hasRequestTxn()) parts.addAll(parts(op.getRequestTxn()));
            }
        }
        return List.copyOf(parts);
    }

    private void set(String key, @Nullable KeyValue pair) {
        before.add(new Before(key, pair == null ? state.remove(key) : state.put(key, pair)));
    }

    private Message run(Message request) {
        return switch (request) {
            case PutRequest put -> put(put);
            case DeleteRangeRequest delete -> delete(delete);
            case RangeRequest range -> range(range);
            case TxnRequest txn -> txn(txn);
            default -> throw new IllegalStateException("not a KV request: " + request.getClass());
        };
    }

    private PutResponse put(PutRequest put) {
        String key = KvHistory.name(put.getKey());
        KeyValue there = state.get(key);
        if (there == null && (put.getIgnoreValue() || put.getIgnoreLease())) {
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
        set(key, after);
        events.add(Event.newBuilder().setKv(after).build());
        PutResponse.Builder response = PutResponse.newBuilder();
        if (put.getPrevKv() && there != null) response.setPrevKv(there);
        return response.build();
    }

    private DeleteRangeResponse delete(DeleteRangeRequest delete) {
        DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder();
        List<KeyValue> found =
                List.copyOf(within(state, delete.getKey(), delete.getRangeEnd()).values());
        for (KeyValue pair : found) {
            set(KvHistory.name(pair.getKey()), null);
            Event.Builder event = Event.newBuilder().setType(Event.EventType.DELETE);
            event.getKvBuilder().setKey(pair.getKey()).setModRevision(revision);
            events.add(event.build());
            if (delete.getPrevKv()) response.addPrevKvs(pair);
        }
        return response.setDeleted(found.size()).build();
    }

    private RangeResponse range(RangeRequest range) {
        NavigableMap<String, KeyValue> from = range.getRevision() > 0 ? history.state(range.getRevision()) : state;
        List<KeyValue> found =
                List.copyOf(within(from, range.getKey(), range.getRangeEnd()).values());
        RangeResponse.Builder response = RangeResponse.newBuilder().setCount(found.size());
        if (range.getCountOnly()) return response.build();
        List<KeyValue> wanted = new ArrayList<>(found);
        wanted.removeIf(pair -> !within(pair, range));
        if (range.getSortOrder() != RangeRequest.SortOrder.NONE) wanted.sort(order(range));
        long limit = range.getLimit() > 0 ? range.getLimit() : Long.MAX_VALUE;
        for (KeyValue pair : wanted) {
            if (response.getKvsCount() == limit) break;
            response.addKvs(range.getKeysOnly() ? bare(pair, range) : pair);
        }
        return response.setMore(wanted.size() > limit).build();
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
        boolean succeeded = true;
        for (Compare compare : txn.getCompareList()) succeeded &= holds(compare);
        TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(succeeded);
        for (RequestOp op : succeeded ? txn.getSuccessList() : txn.getFailureList()) {
            ResponseOp.Builder one = ResponseOp.newBuilder();
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> one.setResponseRange(range(op.getRequestRange()));
                case REQUEST_PUT -> one.setResponsePut(put(op.getRequestPut()));
                case REQUEST_DELETE_RANGE -> one.setResponseDeleteRange(delete(op.getRequestDeleteRange()));
                case REQUEST_TXN -> one.setResponseTxn(txn(op.getRequestTxn()));
                case REQUEST_NOT_SET -> throw new IllegalStateException("empty operation");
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
        Collection<KeyValue> pairs =
                within(state, compare.getKey(), compare.getRangeEnd()).values();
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

    /**
     * The part of a state within a range. As in requests, an empty end means a single key, and an end of one zero byte
     * means all keys from the start key on.
     */
    static NavigableMap<String, KeyValue> within(
            NavigableMap<String, KeyValue> state, ByteString key, ByteString rangeEnd) {
        String from = KvHistory.name(key);
        if (rangeEnd.isEmpty()) return state.subMap(from, true, from, true);
        if (rangeEnd.size() == 1 && rangeEnd.byteAt(0) == 0) return state.tailMap(from, true);
        String to = KvHistory.name(rangeEnd);
        return from.compareTo(to) >= 0 ? new TreeMap<>() : state.subMap(from, true, to, false);
    }
}
