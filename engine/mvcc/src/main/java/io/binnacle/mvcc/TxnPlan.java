package io.binnacle.mvcc;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The path a transaction takes, determined from the state before any of its operations run. Clients control the nesting
 * depth, so nothing here recurses.
 *
 * @param succeeded whether all comparisons hold
 * @param ops the operations of the chosen branch
 * @param nested the plans of the nested transactions among those operations, in order
 */
record TxnPlan(boolean succeeded, List<Op> ops, List<TxnPlan> nested) {

    /** The shared empty list of plans for a transaction with no nested transactions. */
    private static final List<TxnPlan> FLAT = List.of();

    @SuppressWarnings("ReferenceEquality") // FLAT is the only list that is never added to
    static TxnPlan of(Txn txn, CompareCheck compares) {
        TxnPlan whole = branch(txn, compares);
        if (whole.nested == FLAT) return whole;
        ArrayDeque<TxnPlan> open = new ArrayDeque<>(List.of(whole));
        while (!open.isEmpty()) {
            TxnPlan plan = open.pop();
            for (Op op : plan.ops) {
                if (!(op instanceof Txn inner)) continue;
                TxnPlan within = branch(inner, compares);
                plan.nested.add(within);
                if (within.nested != FLAT) open.push(within);
            }
        }
        return whole;
    }

    private static TxnPlan branch(Txn txn, CompareCheck compares) {
        boolean succeeded = compares.allHold(txn.compares());
        List<Op> ops = succeeded ? txn.success() : txn.failure();
        for (Op op : ops) {
            if (op instanceof Txn) return new TxnPlan(succeeded, ops, new ArrayList<>());
        }
        return new TxnPlan(succeeded, ops, FLAT);
    }

    /** A position on the path: the next operation of one transaction, plus the position in the enclosing one. */
    static final class Place {
        private final TxnPlan plan;
        private final @Nullable Place around;
        private int op;
        private int inner;

        /** The start of a top-level transaction. */
        Place(TxnPlan plan) {
            this(plan, null);
        }

        private Place(TxnPlan plan, @Nullable Place around) {
            this.plan = plan;
            this.around = around;
        }

        /** The next operation; null at the end of this transaction. */
        @Nullable
        Op next() {
            return op == plan.ops.size() ? null : plan.ops.get(op++);
        }

        /** The start of the nested transaction that {@link #next} just returned. */
        Place within() {
            return new Place(plan.nested.get(inner++), this);
        }

        /** The position to resume at after this transaction; null for the outermost one. */
        @Nullable
        Place around() {
            return around;
        }

        boolean succeeded() {
            return plan.succeeded;
        }
    }

    /** The first reason, in execution order, why an operation on the path cannot be carried out on this state. */
    @Nullable
    KvRefusal refusal(ReadState state, LeaseBook leases) {
        @Nullable Place place = new Place(this);
        while (place != null) {
            Op op = place.next();
            KvRefusal refusal = switch (op) {
                case Range range -> RangeRead.refusalInTxn(state, range);
                case Put put -> refusal(state, leases, put);
                case DeleteRange unused -> null;
                case Txn unused -> null;
                case Op.None unused -> null;
                case null -> null;
            };
            if (refusal != null) return refusal;
            if (op == null) {
                place = place.around();
            } else if (op instanceof Txn) {
                place = place.within();
            }
        }
        return null;
    }

    /** Validates a put at apply time. */
    static @Nullable KvRefusal refusal(ReadState state, LeaseBook leases, Put put) {
        if (put.lease() != 0 && !leases.exists(put.lease())) return KvRefusal.LEASE_NOT_FOUND;
        if (!put.ignoreValue() && !put.ignoreLease()) return null;
        boolean exists = state.index().findLive(put.key(), Long.MAX_VALUE, new KeyRevision());
        return exists ? null : KvRefusal.KEY_NOT_FOUND;
    }
}
