package io.binnacle.sim.client;

/** A client's observation of a lease. */
public sealed interface LeaseFact {

    /** The lease's name. That is its id, unless an earlier lease has had this id; see {@link Reused}. */
    long lease();

    /** The timestamp, in true time. */
    long nanos();

    /** A grant or keep-alive sent at {@code nanos} was acknowledged, so the lease lives for the TTL from that time. */
    record Promised(long lease, long nanos, long ttlSeconds) implements LeaseFact {}

    /**
     * A grant or keep-alive finished, successfully or not. The TTL may have been reset at any point up to this time.
     */
    record Begun(long lease, long nanos) implements LeaseFact {}

    /** This lease takes the id of one that had ended by this revision. */
    record Reused(long lease, long nanos, long id, long revision) implements LeaseFact {}

    /** Revocation was requested, so the lease may be gone from this time on. */
    record EndAsked(long lease, long nanos) implements LeaseFact {}

    /** The lease and its keys were observed to be gone. */
    record Gone(long lease, long nanos, String how) implements LeaseFact {}

    /** A revocation was acknowledged with this revision in its header. */
    record Revoked(long lease, long nanos, long revision) implements LeaseFact {}

    /** The lease was observed to exist at some moment after {@code nanos}. */
    record There(long lease, long nanos) implements LeaseFact {}
}
