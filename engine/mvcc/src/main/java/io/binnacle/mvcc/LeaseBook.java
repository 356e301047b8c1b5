package io.binnacle.mvcc;

import io.binnacle.base.Bytes;

/**
 * The write path's interface to leases, which the server manages. Apply thread only. A key is attached to at most one
 * lease at a time: the store detaches the old lease before attaching the new one.
 */
public interface LeaseBook {

    /** Whether the lease has been granted and not revoked. Accepts any nonzero id. */
    boolean exists(long leaseId);

    /** Attaches the key to the lease. Idempotent. The key retains no memory beyond its own bytes. */
    void attach(long leaseId, Bytes key);

    /** Detaches the key from the lease. It is not an error if the lease is gone or the key was never attached. */
    void detach(long leaseId, Bytes key);
}
