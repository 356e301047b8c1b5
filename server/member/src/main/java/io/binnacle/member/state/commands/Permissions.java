package io.binnacle.member.state.commands;

import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Permission checks for requests. Each returns null if the request is allowed, or the reason for rejection. Cheap while
 * authentication is disabled. Users and roles are a snapshot, while leases are looked up live.
 */
public record Permissions(AuthView auth, Leases leases) {

    public @Nullable Refusal range(Identity who, Range range) {
        return auth.mayRead(who, range.key(), range.rangeEnd());
    }

    /**
     * Checks a put: write access to the key and to all keys sharing its lease, and read access if the previous value is
     * requested.
     */
    public @Nullable Refusal put(Identity who, Put put) {
        if (!auth.enabled()) return null;
        Refusal refusal = auth.mayWrite(who, put.key(), Bytes.EMPTY);
        if (refusal == null) refusal = leaseKeys(who, put.lease());
        if (refusal == null && put.prevKv()) refusal = auth.mayRead(who, put.key(), Bytes.EMPTY);
        return refusal;
    }

    public @Nullable Refusal deleteRange(Identity who, DeleteRange delete) {
        Refusal refusal = auth.mayWrite(who, delete.key(), delete.rangeEnd());
        if (refusal == null && delete.prevKv()) refusal = auth.mayRead(who, delete.key(), delete.rangeEnd());
        return refusal;
    }

    /**
     * Checks a transaction: all comparisons and the operations of both branches, descending into nested transactions as
     * they occur.
     */
    public @Nullable Refusal txn(Identity who, Txn txn) {
        if (!auth.enabled()) return null;
        ArrayDeque<Iterator<Op>> open = new ArrayDeque<>(); // no recursion: deep nesting would overflow the stack
        Refusal refusal = begin(who, txn, open);
        while (refusal == null && !open.isEmpty()) {
            if (!open.getFirst().hasNext()) {
                open.removeFirst();
                continue;
            }
            refusal = switch (open.getFirst().next()) {
                case Range range -> range(who, range);
                case Put put -> put(who, put);
                case DeleteRange delete -> deleteRange(who, delete);
                case Txn nested -> begin(who, nested, open);
                case Op.None unused -> null;
            };
        }
        return refusal;
    }

    /** Checks the comparisons and queues the operations to be checked next. */
    private @Nullable Refusal begin(Identity who, Txn txn, ArrayDeque<Iterator<Op>> open) {
        for (Compare compare : txn.compares()) {
            Refusal refusal = auth.mayRead(who, compare.key(), compare.rangeEnd());
            if (refusal != null) return refusal;
        }
        open.addFirst(txn.failure().iterator());
        open.addFirst(txn.success().iterator());
        return null;
    }

    /**
     * Checks write access to every key attached to a lease, as required to revoke or renew it. A missing lease passes.
     */
    public @Nullable Refusal leaseKeys(Identity who, long leaseId) {
        if (!auth.enabled() || auth.mayAdminister(who) == null) return null;
        Lease lease = leases.find(leaseId);
        if (lease == null) return null;
        for (Bytes key : lease.keys()) {
            Refusal refusal = auth.mayWrite(who, key, Bytes.EMPTY);
            if (refusal != null) return refusal;
        }
        return null;
    }

    /** Checks that the caller may see these keys attached to a lease. */
    public @Nullable Refusal leaseKeysVisible(Identity who, Collection<Bytes> keys) {
        if (!auth.enabled() || auth.mayAdminister(who) == null) return null;
        for (Bytes key : keys) {
            Refusal refusal = auth.mayRead(who, key, Bytes.EMPTY);
            if (refusal != null) return refusal;
        }
        return null;
    }

    /** Checks an operation that is open to any authenticated user. */
    public @Nullable Refusal anyUser(Identity who) {
        return auth.enabled() && who.authRevision() == 0 ? Refusal.USER_EMPTY : null;
    }
}
