package io.binnacle.sim.client;

import java.util.ArrayList;
import java.util.List;

/** What clients know of leases, in order of time. */
public final class LeaseLog {

    /** Something that a client learned of a lease. */
    public sealed interface Fact {
        /** Which lease. */
        long lease();

        /** When, true time. */
        long nanos();
    }

    /**
     * A grant or keep-alive that was sent at {@code nanos} has been acknowledged: the lease lives for that long from
     * then on.
     */
    public record Promised(long lease, long nanos, long ttlSeconds) implements Fact {}

    /** A grant or keep-alive has ended, well or not: until now its time may have begun anew. */
    public record Begun(long lease, long nanos) implements Fact {}

    /** Somebody has asked for its end; from now on it may be gone. */
    public record EndAsked(long lease, long nanos) implements Fact {}

    /** It was seen to be gone, and so were its keys. */
    public record Gone(long lease, long nanos, String how) implements Fact {}

    /** It was seen to be there at some moment after {@code nanos}. */
    public record There(long lease, long nanos) implements Fact {}

    private final List<Fact> facts = new ArrayList<>();

    /** Adds a fact. */
    public void add(Fact fact) {
        facts.add(fact);
    }

    /** All facts, as they were learned. */
    public List<Fact> facts() {
        return facts;
    }
}
