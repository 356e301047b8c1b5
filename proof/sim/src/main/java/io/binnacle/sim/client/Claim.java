package io.binnacle.sim.client;

import com.google.protobuf.ByteString;

/**
 * A client's own record of holding a lock or leading an election.
 *
 * @param name the lock or election name
 * @param key the key that backs the claim
 * @param lease the lease the key is attached to
 * @param revision a revision at which the lock was held; 0 for an election, whose responses do not provide one
 * @param fromNanos when the client learned of the claim, in true time
 * @param untilNanos when the client began to release it. Until then, the claim ends only with its lease
 */
public record Claim(String name, ByteString key, long lease, long revision, long fromNanos, long untilNanos) {

    /** Starts a claim. */
    public Claim(String name, ByteString key, long lease, long revision, long fromNanos) {
        this(name, key, lease, revision, fromNanos, Long.MAX_VALUE);
    }

    /** The same claim, released at this time. */
    public Claim released(long nanos) {
        return new Claim(name, key, lease, revision, fromNanos, nanos);
    }

    @Override
    public String toString() {
        return name + " by " + key.toStringUtf8() + " from " + fromNanos / 1e9
                + (untilNanos == Long.MAX_VALUE ? "" : " to " + untilNanos / 1e9)
                + (revision == 0 ? "" : ", revision " + revision);
    }
}
