package io.binnacle.member.cluster;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Lease;
import io.binnacle.member.apply.Leases;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.OtherMembers.LeaseTimes;
import io.binnacle.member.consensus.LinearizableRead;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.rpc.Loop;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Renewals and remaining times of leases, which only the leader knows: here where this member leads, else by asking the
 * one that does. To be called on the loop given; answers come on it, once.
 */
public final class LeaderLeases {

    private final LocalMember member;
    private final LeaderCalls leader;

    /** Of this member. */
    public LeaderLeases(LocalMember member, LeaderCalls leader) {
        this.member = member;
        this.leader = leader;
    }

    /**
     * Gives a lease its whole time again; how many seconds that is. One that is gone or expired is refused as not
     * found.
     */
    public void renew(Loop loop, long id, Consumer<Reply<Long>> then) {
        if (!member.consensus().leadership().local()) {
            leader.renewLease(loop, id, then);
            return;
        }
        whenSure(
                member,
                loop,
                () -> renewAsLeader(loop, id, then),
                () -> then.accept(new Reply.Refused<>(Refusal.NOT_PRIMARY)));
    }

    /**
     * Goes on with {@code then}, on the loop, unless this member was held up and leads no more without knowing: then
     * with {@code refused}. What such a member says of leases may be over, and what it promises will not be kept.
     */
    static void whenSure(LocalMember member, Loop loop, Runnable then, Runnable refused) {
        if (member.leadsSurely() || !member.consensus().leadership().local()) {
            then.run();
            return;
        }
        member.readBarrier(new LinearizableRead() {
            @Override
            public void ready() {
                loop.execute(then);
            }

            @Override
            public void refused(Refusal why) {
                loop.execute(refused);
            }
        });
    }

    private void renewAsLeader(Loop loop, long id, Consumer<Reply<Long>> then) {
        if (member.leases().find(id) != null) {
            renewKnown(loop, id, then);
            return;
        }
        CatchUp.await(
                member,
                loop,
                () -> renewKnown(loop, id, then), // its grant may be on its way
                () -> then.accept(new Reply.Refused<>(Refusal.TIMEOUT_WAIT_APPLIED)));
    }

    private void renewKnown(Loop loop, long id, Consumer<Reply<Long>> then) {
        switch (renewHere(member, id)) {
            case Leases.Renewal.Renewed(long ttl) -> then.accept(new Reply.Got<>(ttl));
            case Leases.Renewal.Unknown() -> then.accept(new Reply.Refused<>(Refusal.LEASE_NOT_FOUND));
            case Leases.Renewal.Checkpointed() ->
                forgetCheckpoint(
                        member,
                        loop,
                        id,
                        () -> renewKnown(loop, id, then),
                        why -> then.accept(new Reply.Refused<>(why)));
            case Leases.Renewal.Expired(Lease lease) -> // until it is revoked, or another leads and may have renewed it
                RevocationWait.await(
                        lease,
                        loop,
                        member.setup().requestTimeoutNanos(),
                        () -> renewKnown(loop, id, then),
                        () -> then.accept(new Reply.Refused<>(Refusal.TIMEOUT)));
            case Leases.Renewal.NotPrimary() -> leader.renewLease(loop, id, then);
        }
    }

    /**
     * Gives a lease its whole time again, if this member leads. Only who leads knows that there is none, since its
     * grant may be in entries that another has not applied.
     */
    static Leases.Renewal renewHere(LocalMember member, long id) {
        Leases.Renewal renewal = member.leases().renew(id, member.clock().nanoTime());
        return renewal instanceof Leases.Renewal.Unknown && !member.leadsSurely()
                ? new Leases.Renewal.NotPrimary()
                : renewal;
    }

    /**
     * Goes on with {@code then} once no leader to come knows of a checkpoint of the lease, or with {@code refused}; on
     * the loop.
     */
    static void forgetCheckpoint(LocalMember member, Loop loop, long id, Runnable then, Consumer<Refusal> refused) {
        member.proposals()
                .propose(
                        Kind.LEASE_CHECKPOINT,
                        Leases.wholeAgain(id),
                        Identity.NONE,
                        outcome -> loop.execute(() -> {
                            switch (outcome) {
                                case Outcome.Done _ -> then.run();
                                case Outcome.Refused(Refusal why) -> refused.accept(why);
                            }
                        }));
    }

    /** How long a lease still lives; one that is gone is refused as not found. */
    public void times(Loop loop, long id, boolean keys, Consumer<Reply<LeaseTimes>> then) {
        if (!member.consensus().leadership().local()) {
            leader.leaseTimes(loop, id, keys, then);
            return;
        }
        whenSure(
                member,
                loop,
                () -> CatchUp.await(
                        member,
                        loop,
                        () -> then.accept(timesHere(member, id, keys)),
                        () -> then.accept(new Reply.Refused<>(Refusal.TIMEOUT_WAIT_APPLIED))),
                () -> then.accept(new Reply.Refused<>(Refusal.LEADER_CHANGED)));
    }

    /**
     * How long a lease still lives, as this member knows it. That there is none is refused as a change of leaders where
     * this one does not lead, for the same reason as in {@link #renewHere}.
     */
    static Reply<LeaseTimes> timesHere(LocalMember member, long id, boolean keys) {
        // looked at first: it has applied all entries of those that led before
        boolean primary = member.leases().primary();
        Lease lease = member.leases().find(id);
        if (lease == null) {
            return new Reply.Refused<>(
                    primary && member.leadsSurely() ? Refusal.LEASE_NOT_FOUND : Refusal.LEADER_CHANGED);
        }
        List<Bytes> attached = keys ? List.copyOf(lease.keys()) : List.of();
        long left = TimeUnit.NANOSECONDS.toSeconds(
                lease.remainingNanos(member.clock().nanoTime()));
        // Looked at last: a leader that was deposed meanwhile has stopped all expiry, so the time says nothing.
        if (!member.leases().primary()) return new Reply.Refused<>(Refusal.LEADER_CHANGED);
        return new Reply.Got<>(new LeaseTimes(left, lease.ttlSeconds(), attached));
    }
}
