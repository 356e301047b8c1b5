package io.binnacle.member.serving.admission;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Code;
import io.binnacle.base.SharedBudget;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.autopilot.space.MemoryUse;
import io.binnacle.member.safety.autopilot.space.SpaceGuard;
import io.binnacle.member.state.commands.Lease;
import io.binnacle.member.state.commands.Leases;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.Optional;

/**
 * Refuses writes, leases, users and alarms that the heap could not hold. That must happen before they are proposed:
 * once in the log, a write would end every member, and end it again at each start. Thread-safe.
 */
public final class IndexMemory {

    /** Deleting all keys takes less than this many times their index. */
    private static final int DELETION_FACTOR = 8;
    /** A full member grants brief leases until they take this part of the limit. */
    private static final int BRIEF_PARTS = 64;

    /** A full member takes users, roles and alarms until they take this part, so that it can still be administered. */
    private static final int ADMIN_PARTS = 64;

    /** Between two compactions, deletions may grow a full index by this part of the limit. */
    private static final int OVERDRAFT_PARTS = 16;

    /** Up to this size, copied values cost no more than a large put, for which the write buffer has room. */
    private static final int COPIED_BYTES_UNCOUNTED = 4 << 20;

    private final LocalMember member;
    private final SpaceGuard space;
    private final SharedBudget bytes;

    // Guarded by this.
    private long ceilingBytes;
    /** The compacted revision when the ceiling was set. */
    private long ceilingRevision;

    public IndexMemory(LocalMember member, SpaceGuard space, long bytesMax) {
        this.member = member;
        this.space = space;
        this.bytes = new SharedBudget(bytesMax, () -> MemoryUse.heldBytes(member.published()));
    }

    /** The state, and what is reserved for writes that are not yet applied. */
    public SharedBudget bytes() {
        return bytes;
    }

    /** Whether this write can be refused at present. */
    public boolean mayRefuse(Op write) {
        if (bytes.used() * (1 + DELETION_FACTOR) >= bytes.max()) return true;
        return write instanceof Txn txn
                ? anyKeepsValue(txn.success()) || anyKeepsValue(txn.failure())
                : keepsValue(write);
    }

    /** Runs for every transaction, so it allocates only for nested ones. */
    private static boolean anyKeepsValue(List<Op> branch) {
        for (int at = 0; at < branch.size(); at++) {
            Op op = branch.get(at);
            if (op instanceof Txn ? SpaceGuard.flatten(op).stream().anyMatch(IndexMemory::keepsValue) : keepsValue(op))
                return true;
        }
        return false;
    }

    private static boolean keepsValue(Op op) {
        return op instanceof Put put && put.ignoreValue();
    }

    /**
     * Reserves the memory for a write's deletions and for the stored values that it copies, or rejects the call.
     *
     * @return what to {@link SharedBudget#give} back when the write has ended; negative if it was rejected
     */
    public long reserve(Call call, Op write) {
        IndexView index = member.published().kv().index();
        MemoryUse use = use();
        long wanted = 0;
        long copied = 0;
        for (Op op : SpaceGuard.flatten(write)) {
            if (op instanceof DeleteRange delete) {
                KeyRange range = KeyRange.of(delete.key(), delete.rangeEnd());
                wanted += index.countLive(range) * MemoryUse.DELETION_BYTES;
                if (delete.rangeEnd().isEmpty()) continue; // the request holds the key, so it costs no more than a put
                // The condition bounds the keys visited, however many ranges the write has.
                if (wanted <= bytes.max()) wanted += index.liveKeyBytes(range);
            } else if (op instanceof Put put) {
                if (put.ignoreValue()) copied += copyBytes(index, put);
                String lack = lack(put, use);
                if (lack.isEmpty()) continue;
                bytes.reach();
                return refuse(call, lack);
            }
        }
        if (copied > COPIED_BYTES_UNCOUNTED) {
            return bytes.tryTake(wanted + copied)
                    ? wanted + copied
                    : refuse(call, needs("write", wanted + copied) + " Put fewer keys with ignore_value at a time");
        }
        if (wanted == 0 || overdraw(wanted) || bytes.tryTake(wanted)) return wanted;
        return refuse(
                call,
                needs("deletion", wanted)
                        + " Delete fewer keys at a time, compact in between, and let each compaction finish");
    }

    private String needs(String write, long wantedBytes) {
        return "this " + write + " needs at least " + HumanBytes.format(wantedBytes) + ", and "
                + HumanBytes.format(Math.max(0, bytes.max() - bytes.used())) + " is free.";
    }

    /** Twice the stored record, since the collector rounds large arrays up to whole regions. */
    private static long copyBytes(IndexView index, Put put) {
        KeyRevision stored = new KeyRevision();
        return index.findLive(put.key(), Long.MAX_VALUE, stored) ? 2L * stored.length() : 0;
    }

    /** A store that was restored, or written through another member, may be beyond the limit. It needs a way out. */
    private synchronized boolean overdraw(long wanted) {
        long part = bytes.max() / OVERDRAFT_PARTS;
        MvccView view = member.published().kv();
        long held = MemoryUse.heldBytes(member.published());
        if (held + part <= bytes.max()) return false;
        MvccStore store = member.database().store();
        boolean compacting = store.scanDue() || store.maintenanceDue();
        if (ceilingBytes == 0 || (view.compactRevision() != ceilingRevision && !compacting)) {
            ceilingBytes = held + part;
            ceilingRevision = view.compactRevision();
        }
        if (bytes.used() + wanted > ceilingBytes) return false;
        bytes.take(wanted);
        return true;
    }

    /** Why a put does not fit; empty if it does. */
    private String lack(Put put, MemoryUse use) {
        if (use.isFull() && !space.keys().isVital(put.key())) return use.advice();
        Lease lease = put.lease() == 0 ? null : member.published().leases().find(put.lease());
        return lease == null || use.hasRoomOn(lease)
                ? ""
                : "the lease has too many keys to expire at once. Use more leases";
    }

    /** Rejects a grant unless it fits. A vital key may need a brief lease, and a grant does not say for which key. */
    public boolean admitsLease(Call call, long ttlSeconds) {
        MemoryUse use = use();
        if (!use.isFull()) return true;
        if (ttlSeconds <= Leases.BRIEF_SECONDS && member.published().leases().briefBytes() < bytes.max() / BRIEF_PARTS)
            return true;
        bytes.reach();
        refuse(call, use.advice());
        return false;
    }

    /** Rejects a request that adds this much to the users, roles or alarms, unless it fits. */
    public boolean admitsRecord(Call call, long heapBytes) {
        MemoryUse use = use();
        MemoryUse after = new MemoryUse(
                use.indexBytes(), use.leaseBytes(), use.adminBytes() + heapBytes, use.expiryBytes(), use.maxBytes());
        if (!after.isFull() || after.adminBytes() <= bytes.max() / ADMIN_PARTS) return true;
        bytes.reach();
        refuse(call, after.advice());
        return false;
    }

    /** The error that puts and grants get at present, if any. */
    public Optional<String> refusal() {
        return Optional.of(use()).filter(MemoryUse::isFull).map(full -> error(full.advice()));
    }

    private MemoryUse use() {
        return MemoryUse.of(member.published(), bytes.max());
    }

    private static long refuse(Call call, String why) {
        call.finish(new Status(Code.RESOURCE_EXHAUSTED, error(why)));
        return -1;
    }

    private static String error(String why) {
        return "etcdserver: not enough memory: " + why + ", or raise the members' memory limit";
    }
}
