package io.binnacle.sim.client;

/** What clients are for. Each kind must get its answers. */
public enum ClientKind {
    /** Those that read and write keys. */
    KEYS,
    /** Those that hold leases. */
    LEASES,
    /** Watchers. */
    WATCHES,
    /** Those that compact, defragment, save and compare. */
    UPKEEP
}
