package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Requests between members that bypass the Raft log: over HTTP between processes ({@link HttpMembers}), or direct calls
 * in the simulator. Non-blocking; each callback runs once, on any thread, at the latest shortly after the timeout.
 */
public interface OtherMembers {

    /**
     * The versions a member reports.
     *
     * @param server its binary's version
     * @param cluster its view of the cluster version, or {@code not_decided} if there is none yet
     */
    record Versions(String server, String cluster) {}

    /**
     * The leader's view of a lease.
     *
     * @param ttlSeconds remaining TTL
     * @param keys attached keys, if requested
     */
    record LeaseTimes(long ttlSeconds, long grantedSeconds, List<io.binnacle.base.Bytes> keys) {}

    /** Fetches a member's versions. */
    void versions(Member of, long timeoutNanos, Consumer<Reply<Versions>> then);

    /** Asks the leader to promote a learner. {@code token} is the client's auth token, or null. */
    void promote(Member leader, long id, @Nullable String token, long timeoutNanos, Consumer<Reply<List<Member>>> then);

    /** Asks the leader to renew a lease. The result is the new TTL in seconds. */
    void renewLease(Member leader, long id, long timeoutNanos, Consumer<Reply<Long>> then);

    /** Asks the leader for a lease's remaining TTL. */
    void leaseTimes(Member leader, long id, boolean keys, long timeoutNanos, Consumer<Reply<LeaseTimes>> then);
}
