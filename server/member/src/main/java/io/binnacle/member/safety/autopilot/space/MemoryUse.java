package io.binnacle.member.safety.autopilot.space;

import io.binnacle.base.HeapShares;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.state.commands.Lease;

/**
 * What a state takes of the heap's share for keys, leases, users and alarms. Refusals and all reports of them follow
 * from this alone, so they begin and end together.
 *
 * @param adminBytes what users, roles and alarms take
 * @param expiryBytes what the largest lease needs to expire
 */
public record MemoryUse(long indexBytes, long leaseBytes, long adminBytes, long expiryBytes, long maxBytes) {

    /** What a deleted key takes beside its bytes, in the index, its event, the write buffer and the file's commit. */
    public static final int DELETION_BYTES = 280;

    private static final String ADMIN_ADVICE = "there are too many users, roles, permissions or alarms. Remove some";

    /** Puts leave this part of the limit to deletions and to vital keys, so that there is a way out. */
    private static final int RESERVE_PARTS = 8;

    /** Measures a state against the share of this process. */
    public static MemoryUse of(Published state) {
        return of(state, HeapShares.PROCESS.indexBytes());
    }

    /** Measures a state against this share. */
    public static MemoryUse of(Published state, long maxBytes) {
        long expiry = 0;
        for (Lease lease : state.leases().large()) expiry = Math.max(expiry, expiryBytes(lease));
        return new MemoryUse(
                state.kv().index().heapBytes(), state.leases().heapBytes(), adminBytes(state), expiry, maxBytes);
    }

    /** The {@link #heldBytes()} of a state, cheap enough for every write. */
    public static long heldBytes(Published state) {
        return state.kv().index().heapBytes() + state.leases().heapBytes() + adminBytes(state);
    }

    private static long adminBytes(Published state) {
        return state.auth().heapBytes() + state.alarms().heapBytes();
    }

    public long heldBytes() {
        return indexBytes + leaseBytes + adminBytes;
    }

    /** Whether puts and grants are refused. Nobody can refuse a lease's expiry, so its keys must stay deletable. */
    public boolean isFull() {
        return maxBytes - heldBytes() < Math.max(reserveBytes(), expiryBytes);
    }

    /** The part that is held, or kept for an expiry beyond the reserve. Above seven eighths the memory is full. */
    public double ratio() {
        return (double) (heldBytes() + Math.max(0, expiryBytes - reserveBytes())) / maxBytes;
    }

    /** Whether a lease could still expire with one more key. */
    public boolean hasRoomOn(Lease lease) {
        return expiryBytes(lease) <= Math.max(maxBytes - heldBytes() - reserveBytes(), reserveBytes());
    }

    /** What fills a full memory, and the cure. */
    public String advice() {
        if (adminBytes > Math.max(indexBytes, leaseBytes)) return ADMIN_ADVICE;
        return leaseBytes > indexBytes
                ? "there are too many leases. Revoke some or let them expire"
                : "the key index is full. Delete keys and compact the history";
    }

    private long reserveBytes() {
        return maxBytes / RESERVE_PARTS;
    }

    /** A key's length does not count, since the lease frees its copy of the key as the deletion makes one. */
    private static long expiryBytes(Lease lease) {
        return (long) lease.keys().size() * DELETION_BYTES;
    }
}
