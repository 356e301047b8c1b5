package io.binnacle.raft;

/** How a leader confirms its leadership before responding to a read-index request, thesis §6.4. */
public enum ReadOnlyOption {
    /** A round of heartbeats, unless the leader and the member that asks are a quorum. */
    SAFE,
    /** Relies on the leader lease. Requires check-quorum, which maintains the lease, and bounded clock drift. */
    LEASE_BASED
}
