package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/** What clients were told of locks that they hold and elections that they have won, in order of time. */
public final class ClaimLog {

    /** Who holds a lock or leads an election; a client's own account, written until it lets go. */
    public static final class Claim {
        private final String name;
        private final ByteString key;
        private final long lease;
        private final long revision;
        private final long fromNanos;
        private long untilNanos = Long.MAX_VALUE;

        /**
         * A claim that begins.
         *
         * @param name of the lock or election
         * @param revision 0 for a lead, else one at which the lock was held
         * @param fromNanos when the client heard of it, true time
         */
        public Claim(String name, ByteString key, long lease, long revision, long fromNanos) {
            this.name = name;
            this.key = key;
            this.lease = lease;
            this.revision = revision;
            this.fromNanos = fromNanos;
        }

        /** The client lets go, or begins to; before, only the end of the lease ends it. */
        public void released(long nanos) {
            untilNanos = nanos;
        }

        /** What is claimed. */
        public String name() {
            return name;
        }

        /** The key that the claim rests on. */
        public ByteString key() {
            return key;
        }

        /** The lease that holds the key. */
        public long lease() {
            return lease;
        }

        /** A revision at which the lock was held; 0 for a lead, of which no answer says that. */
        public long revision() {
            return revision;
        }

        /** When it began for the client, true time. */
        public long fromNanos() {
            return fromNanos;
        }

        /** When the client let go, true time. */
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

    /** Adds one that begins. */
    public void add(Claim claim) {
        claims.add(claim);
    }

    /** All, as they began. */
    public List<Claim> claims() {
        return claims;
    }
}
