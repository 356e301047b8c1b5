package io.binnacle.member.replication.cluster;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.cluster.OtherMembers.LeaseTimes;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Lease;
import io.binnacle.member.state.commands.Leases;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Loop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Lease renewals and TTL queries, which only the leader can serve: handled locally on the leader, otherwise forwarded
 * to it. Call on the given event loop; each callback runs once, on that loop.
 */
public record LeaderLeases(LocalMember member, LeaderCalls leader) {

    /**
     * Resets a lease to its full TTL and reports that TTL in seconds. A missing or expired lease is rejected as not
     * found.
     */
    public void renew(Loop loop, long id, Consumer<Reply<Long>> then) {
        if (!member.raft().leadership().local()) {
            leader.renewLease(loop, id, then);
            return;
        }
        Runnable renew = () -> whenKnown(
                member,
                loop,
                id,
                () -> renewKnown(loop, id, then),
                () -> then.accept(new Reply.Refused<>(Refusal.NOT_PRIMARY)));
        if (member.published().leases().find(id) != null) {
            renew.run();
        } else { // the grant may not be applied yet
            caughtUp(loop, renew, then);
        }
    }

    /** Whether the lease exists, and no entry that waits for apply may end it. */
    static boolean isKnown(LocalMember member, long id) {
        return !member.raft().isRevoking(id) && member.published().leases().find(id) != null;
    }

    /** Runs {@code then} at once if the lease is known, and otherwise {@link #whenConfirmed}. */
    static void whenKnown(LocalMember member, Loop loop, long id, Runnable then, Runnable refused) {
        if (isKnown(member, id)) {
            then.run();
        } else {
            whenConfirmed(member, loop, then, refused);
        }
    }

    /**
     * Runs {@code then} on the event loop. A leader first asks a quorum, since it may have been deposed without
     * noticing, and runs {@code refused} instead if that fails.
     */
    static void whenConfirmed(LocalMember member, Loop loop, Runnable then, Runnable refused) {
        if (!member.raft().leadership().local()) {
            then.run();
            return;
        }
        member.raft().readBarrier(() -> loop.execute(then), why -> loop.execute(refused));
    }

    private <T> void caughtUp(Loop loop, Runnable next, Consumer<Reply<T>> then) {
        LoopWait.untilApplied(
                member.applying(), loop, next, () -> then.accept(new Reply.Refused<>(Refusal.TIMEOUT_WAIT_APPLIED)));
    }

    private void renewKnown(Loop loop, long id, Consumer<Reply<Long>> then) {
        renewHere(member, loop, Forwarder.NONE, List.of(id), results -> renewed(loop, id, results.getFirst(), then));
    }

    private void renewed(Loop loop, long id, Leases.Renewal renewal, Consumer<Reply<Long>> then) {
        switch (renewal) {
            case Leases.Renewal.Renewed(long ttl) -> then.accept(new Reply.Got<>(ttl));
            case Leases.Renewal.Unknown() -> then.accept(new Reply.Refused<>(Refusal.LEASE_NOT_FOUND));
            case Leases.Renewal.Checkpointed() ->
                forgetCheckpoint(
                        member,
                        loop,
                        id,
                        () -> renewKnown(loop, id, then),
                        why -> then.accept(new Reply.Refused<>(why)));
            // wait for revocation, or for a new leader that may have renewed it
            case Leases.Renewal.Expired(Lease lease) ->
                LoopWait.untilRevoked(
                        lease,
                        loop,
                        member.setup().timing().requestTimeoutNanos(),
                        () -> renewKnown(loop, id, then),
                        () -> then.accept(new Reply.Refused<>(Refusal.TIMEOUT)));
            case Leases.Renewal.NotPrimary() -> leader.renewLease(loop, id, then);
        }
    }

    /**
     * Resets leases to their full TTL at once, so that none expires while it waits. But a leader that is cut off may
     * have a successor that has revoked them, so they count as renewed only once a quorum has confirmed it. That does
     * not wait for apply, or clients would give up their leases because a member is overloaded.
     *
     * @param then gets a result for each lease, on the event loop
     */
    static void renewHere(
            LocalMember member, Loop loop, Forwarder forwarder, List<Long> ids, Consumer<List<Leases.Renewal>> then) {
        Leadership before = member.raft().leadership();
        List<Leases.Renewal> results = new ArrayList<>(ids.size());
        for (long id : ids) results.add(renewNow(member, id));
        if (forwarder.confirms(member, before)
                || results.stream().noneMatch(Leases.Renewal.Renewed.class::isInstance)) {
            then.accept(results);
            return;
        }
        Consumer<Boolean> report = confirmed ->
                then.accept(confirmed ? results : Collections.nCopies(ids.size(), new Leases.Renewal.NotPrimary()));
        member.raft().confirmLeader(before.term(), confirmed -> loop.execute(() -> report.accept(confirmed)));
    }

    /** Only the leader can report a lease as missing, since other members may not have applied its grant yet. */
    static Leases.Renewal renewNow(LocalMember member, long id) {
        Leases.Renewal renewal =
                member.published().leases().renew(id, member.clock().nanoTime());
        return renewal instanceof Leases.Renewal.Unknown && !member.raft().leadsSurely()
                ? new Leases.Renewal.NotPrimary()
                : renewal;
    }

    /**
     * Clears the lease's checkpoint so that no future leader sees it, then runs {@code then}, or {@code refused} on
     * failure. Both run on the event loop.
     */
    static void forgetCheckpoint(LocalMember member, Loop loop, long id, Runnable then, Consumer<Refusal> refused) {
        member.proposals()
                .propose(
                        Kind.LEASE_CHECKPOINT,
                        Leases.wholeAgain(id),
                        Identity.NONE,
                        outcome -> loop.execute(() -> {
                            switch (outcome) {
                                case Outcome.Done unused -> then.run();
                                case Outcome.Refused(Refusal why) -> refused.accept(why);
                            }
                        }));
    }

    /** Reports a lease's remaining TTL. A missing lease is rejected as not found. */
    public void times(Loop loop, long id, boolean keys, Consumer<Reply<LeaseTimes>> then) {
        if (!member.raft().leadership().local()) {
            leader.leaseTimes(loop, id, keys, then);
            return;
        }
        Runnable report = () -> whenConfirmed(
                member,
                loop,
                () -> then.accept(timesHere(member, id, keys)),
                () -> then.accept(new Reply.Refused<>(Refusal.LEADER_CHANGED)));
        caughtUp(loop, report, then);
    }

    /**
     * Returns a lease's remaining TTL from local state. On a non-leader, a missing lease is reported as a leader
     * change, for the same reason as in {@link #renewNow}.
     */
    static Reply<LeaseTimes> timesHere(LocalMember member, long id, boolean keys) {
        // read first: a primary has applied all entries of earlier leaders
        boolean primary = member.published().leases().primary();
        Lease lease = member.published().leases().find(id);
        if (lease == null) {
            return new Reply.Refused<>(
                    primary && member.raft().leadsSurely() ? Refusal.LEASE_NOT_FOUND : Refusal.LEADER_CHANGED);
        }
        List<Bytes> attached = keys ? List.copyOf(lease.keys()) : List.of();
        long left = TimeUnit.NANOSECONDS.toSeconds(
                lease.remainingNanos(member.clock().nanoTime()));
        // Checked last: a leader deposed in the meantime has suspended expiry, which makes the remaining time
        // meaningless.
        if (!member.published().leases().primary()) return new Reply.Refused<>(Refusal.LEADER_CHANGED);
        return new Reply.Got<>(new LeaseTimes(left, lease.ttlSeconds(), attached));
    }
}
