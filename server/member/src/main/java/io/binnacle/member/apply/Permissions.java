package io.binnacle.member.apply;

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
 * Whether somebody may carry out a request. Each check answers null for yes, or the refusal. Cheap while authentication
 * is off.
 */
public final class Permissions {

    private final AuthView auth;
    private final Leases leases;

    /** For one moment's users and roles; leases are looked up as they are. */
    public Permissions(AuthView auth, Leases leases) {
        this.auth = auth;
        this.leases = leases;
    }

    /** Reading a range. */
    public @Nullable Refusal range(Identity who, Range range) {
        return auth.mayRead(who, range.key(), range.rangeEnd());
    }

    /** A put: the key, the keys that share its lease, and reading what was there if that is asked for. */
    public @Nullable Refusal put(Identity who, Put put) {
        if (!auth.enabled()) return null;
        Refusal refusal = auth.mayWrite(who, put.key(), Bytes.EMPTY);
        if (refusal == null) refusal = leaseKeys(who, put.lease());
        if (refusal == null && put.prevKv()) refusal = auth.mayRead(who, put.key(), Bytes.EMPTY);
        return refusal;
    }

    /** A deletion. */
    public @Nullable Refusal deleteRange(Identity who, DeleteRange delete) {
        Refusal refusal = auth.mayWrite(who, delete.key(), delete.rangeEnd());
        if (refusal == null && delete.prevKv()) refusal = auth.mayRead(who, delete.key(), delete.rangeEnd());
        return refusal;
    }

    /** A transaction: all compares and the operations of both branches, nested ones where they stand. */
    public @Nullable Refusal txn(Identity who, Txn txn) {
        if (!auth.enabled()) return null;
        ArrayDeque<Iterator<Op>> open = new ArrayDeque<>(); // clients nest transactions deeper than a thread's stack is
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
                case Op.None _ -> null;
            };
        }
        return refusal;
    }

    /** Judges the compares; the operations come next. */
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
     * Changing every key that is attached to a lease, as revoking or renewing it would; a lease that is not there is no
     * bar.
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

    /** Seeing that these keys are attached to a lease. */
    public @Nullable Refusal leaseKeysVisible(Identity who, Collection<Bytes> keys) {
        if (!auth.enabled() || auth.mayAdminister(who) == null) return null;
        for (Bytes key : keys) {
            Refusal refusal = auth.mayRead(who, key, Bytes.EMPTY);
            if (refusal != null) return refusal;
        }
        return null;
    }

    /** What every user with valid credentials may do. */
    public @Nullable Refusal anyUser(Identity who) {
        return auth.enabled() && who.authRevision() == 0 ? Refusal.USER_EMPTY : null;
    }
}
