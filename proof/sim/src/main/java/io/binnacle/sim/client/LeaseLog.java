package io.binnacle.sim.client;

import java.util.ArrayList;
import java.util.List;

/** The clients' observations of leases, in chronological order. */
public final class LeaseLog {

    /** A client's observation of a lease. */
    public sealed interface Fact {
        /** The lease id. */
        long lease();

        /** The timestamp, in true time. */
        long nanos();
    }

    /** A grant or keep-alive sent at {@code nanos} was acknowledged, so the lease lives for the TTL from that time. */
    public record Promised(long lease, long nanos, long ttlSeconds) implements Fact {}

    /**
     * A grant or keep-alive finished, successfully or not. The TTL may have been reset at any point up to this time.
     */
    public record Begun(long lease, long nanos) implements Fact {}

    /** Revocation was requested, so the lease may be gone from this time on. */
    public record EndAsked(long lease, long nanos) implements Fact {}

    /** The lease and its keys were observed to be gone. */
    public record Gone(long lease, long nanos, String how) implements Fact {}

    /** A revocation was acknowledged with this revision in its header. */
    public record Revoked(long lease, long nanos, long revision) implements Fact {}

    /** The lease was observed to exist at some moment after {@code nanos}. */
    public record There(long lease, long nanos) implements Fact {}

    /** Above every seed's request timeout, which bounds how long a member forwards a keep-alive. */
    private static final long FORWARDING_NANOS_MAX = 9_000_000_000L;

    private final List<Fact> facts = new ArrayList<>();

    /** Adds a fact. */
    public void add(Fact fact) {
        facts.add(fact);
    }

    /** Notes a keep-alive that its client gave up on. It may still reach the leader. */
    void unanswered(long lease, long sentNanos) {
        add(new Begun(lease, sentNanos + FORWARDING_NANOS_MAX));
    }

    /** All facts, in the order they were learned. */
    public List<Fact> facts() {
        return facts;
    }
}
