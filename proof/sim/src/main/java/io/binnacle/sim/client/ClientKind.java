package io.binnacle.sim.client;

/** The kinds of client. Each kind must get responses. */
public enum ClientKind {
    /** Clients that read and write keys. */
    KEYS,
    /** Clients that hold leases. */
    LEASES,
    /** Watchers. */
    WATCHES,
    /** Clients that compact, defragment, save snapshots and compare hashes. */
    UPKEEP
}
