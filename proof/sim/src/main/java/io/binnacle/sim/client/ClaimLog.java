package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/** The locks acquired and elections won, as reported to clients, in chronological order. */
public final class ClaimLog {

    /** A client's own record of holding a lock or leading an election, updated until it releases the claim. */
    public static final class Claim {
        private final String name;
        private final ByteString key;
        private final long lease;
        private final long revision;
        private final long fromNanos;
        private long untilNanos = Long.MAX_VALUE;

        /**
         * Starts a claim.
         *
         * @param name the lock or election name
         * @param revision a revision at which the lock was held; 0 for an election
         * @param fromNanos when the client learned of the claim, in true time
         */
        public Claim(String name, ByteString key, long lease, long revision, long fromNanos) {
            this.name = name;
            this.key = key;
            this.lease = lease;
            this.revision = revision;
            this.fromNanos = fromNanos;
        }

        /**
         * Records that the client has released the claim or begun to. Until then, the claim ends only with its lease.
         */
        public void released(long nanos) {
            untilNanos = nanos;
        }

        /** The lock or election name. */
        public String name() {
            return name;
        }

        /** The key that backs the claim. */
        public ByteString key() {
            return key;
        }

        /** The lease the key is attached to. */
        public long lease() {
            return lease;
        }

        /** A revision at which the lock was held; 0 for an election, whose responses do not provide one. */
        public long revision() {
            return revision;
        }

        /** When the client learned of the claim, in true time. */
        public long fromNanos() {
            return fromNanos;
        }

        /** When the client released the claim, in true time. */
        public long untilNanos() {
            return untilNanos;
        }

        @Override
        public String toString() {
            return name + " by " + key.toStringUtf8() + " from " + fromNanos / 1e9
                    + (untilNanos == Long.MAX_VALUE ? "" : " to " + untilNanos / 1e9)
                    + (revision == 0 ? "" : ", revision " + revision);
        }
    }

    private final List<Claim> claims = new ArrayList<>();

    /** Adds a new claim. */
    public void add(Claim claim) {
        claims.add(claim);
    }

    /** All claims, in the order they began. */
    public List<Claim> claims() {
        return claims;
    }
}
