package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What members ask of each other outside the log: over HTTP between processes ({@link HttpMembers}), directly in a
 * simulator. Nothing blocks; each question is answered once, on any thread, within its time and a little.
 */
public interface OtherMembers {

    /**
     * What a member says of versions.
     *
     * @param server that of its program
     * @param cluster that of the cluster as it knows it, {@code not_decided} before there is one
     */
    record Versions(String server, String cluster) {}

    /**
     * A member's hash of the keys at a revision.
     *
     * @param current its revision when it answered
     * @param compacted the compact revision that the hash was taken with, -1 before the first
     */
    record KeysHash(long current, int hash, long compacted, long revision) {}

    /**
     * A lease as the leader knows it.
     *
     * @param ttlSeconds left of it
     * @param keys attached to it, if they were asked for
     */
    record LeaseTimes(long ttlSeconds, long grantedSeconds, List<io.binnacle.base.Bytes> keys) {}

    /** Which versions a member runs. */
    void versions(Member of, long timeoutNanos, Consumer<Reply<Versions>> then);

    /** The hash of its keys at a revision, at its newest for 0; refused where that is compacted or in the future. */
    void hashKv(Member of, long revision, long timeoutNanos, Consumer<Reply<KeysHash>> then);

    /** Has the leader give a learner a vote; {@code token} are the client's credentials, null for none. */
    void promote(Member leader, long id, @Nullable String token, long timeoutNanos, Consumer<Reply<List<Member>>> then);

    /** Has the leader renew a lease; what it has left then, in seconds. */
    void renewLease(Member leader, long id, long timeoutNanos, Consumer<Reply<Long>> then);

    /** Asks the leader how long a lease still lives. */
    void leaseTimes(Member leader, long id, boolean keys, long timeoutNanos, Consumer<Reply<LeaseTimes>> then);
}
