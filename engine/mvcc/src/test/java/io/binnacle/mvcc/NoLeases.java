package io.binnacle.mvcc;

import io.binnacle.base.Bytes;

/** The lease book of a store in which no lease was granted. */
public final class NoLeases implements LeaseBook {
    @Override
    public boolean exists(long leaseId) {
        return false;
    }

    @Override
    public void attach(long leaseId, Bytes key) {}

    @Override
    public void detach(long leaseId, Bytes key) {}
}
