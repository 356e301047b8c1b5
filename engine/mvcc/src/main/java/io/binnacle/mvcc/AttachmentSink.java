package io.binnacle.mvcc;

import io.binnacle.base.Bytes;

/** Receives the leased keys found during a restore. */
@FunctionalInterface
public interface AttachmentSink {

    /** Reports a live key and the lease recorded in its latest value. The lease may not exist. */
    void attached(Bytes key, long leaseId);
}
