package io.binnacle.member.replication.cluster;

import io.binnacle.base.Check;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Loop;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the current leader, retrying up to the request timeout while there is no leader or no response.
 * A request to a leader that has gone silent moves to its successor at once, in time to keep a lease alive.
 * Thread-safe; callbacks run on the given event loop.
 */
public final class LeaderCalls {

    /** Delay between attempts, to avoid flooding a leader that refuses connections. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final LocalMember member;
    private final OtherMembers others;
    /** Guarded by this. An earlier queue runs empty by itself, while its renewals are repeated through this one. */
    private @Nullable RenewalQueue renewals;

    public LeaderCalls(LocalMember member, OtherMembers others) {
        this.member = member;
        this.others = new OtherMembers(Forwarder.naming(member, others.calls()));
    }

    /** One attempt. */
    private interface Attempt<T> {
        void at(Member leader, long timeoutNanos, Consumer<Reply<T>> answer);
    }

    void promote(Loop loop, long id, @Nullable String token, Consumer<Reconfiguration.Result> then) {
        this.<List<Member>>ask(
                loop,
                (leader, timeout, answer) -> others.promote(leader, id, token, timeout, answer),
                reply -> then.accept(
                        switch (reply) {
                            case Reply.Got(List<Member> members) -> new Reconfiguration.Result.Changed(members);
                            case Reply.Refused(Refusal why) -> new Reconfiguration.Result.Refused(why);
                            case Reply.Unreachable(String unused) ->
                                new Reconfiguration.Result.Refused(Refusal.TIMEOUT);
                        }));
    }

    void renewLease(Loop loop, long id, Consumer<Reply<Long>> then) {
        ask(loop, (leader, timeout, answer) -> renewalsTo(leader).renew(id, timeout, answer), then);
    }

    private synchronized RenewalQueue renewalsTo(Member leader) {
        long term = member.raft().leadership().term();
        if (renewals == null || !renewals.leadsTo(leader, term)) {
            renewals = new RenewalQueue(others, member.clock(), leader, term);
        }
        return renewals;
    }

    void leaseTimes(Loop loop, long id, boolean keys, Consumer<Reply<OtherMembers.LeaseTimes>> then) {
        ask(loop, (leader, timeout, answer) -> others.leaseTimes(leader, id, keys, timeout, answer), then);
    }

    private <T> void ask(Loop loop, Attempt<T> attempt, Consumer<Reply<T>> then) {
        new Request<>(loop, attempt, then).send();
    }

    /** One request with all its attempts, of which only the newest counts. Confined to its event loop. */
    private final class Request<T> {
        private final Loop loop;
        private final Attempt<T> attempt;
        private final Consumer<Reply<T>> then;
        private final long deadlineNanos;
        private int attempts;
        private Loop.@Nullable Timer leaderCheck;

        Request(Loop loop, Attempt<T> attempt, Consumer<Reply<T>> then) {
            this.loop = loop;
            this.attempt = attempt;
            this.then = then;
            this.deadlineNanos = loop.nanoTime() + member.setup().timing().requestTimeoutNanos();
        }

        void send() {
            int number = ++attempts;
            long left = deadlineNanos - loop.nanoTime();
            Member leader = leader();
            if (left <= 0) {
                then.accept(new Reply.Refused<>(leader == null ? Refusal.NO_LEADER : Refusal.TIMEOUT));
            } else if (leader == null) {
                loop.schedule(this::send, PAUSE_NANOS);
            } else {
                resendUnlessLeading(leader.id());
                attempt.at(leader, left, reply -> loop.execute(() -> answered(number, reply)));
            }
        }

        /** Also ends the request on time, since a renewal shares its attempt with later ones. */
        private void resendUnlessLeading(long asked) {
            leaderCheck = loop.schedule(
                    () -> {
                        Member leader = leader();
                        boolean timely = deadlineNanos - loop.nanoTime() > 0;
                        if (timely && (leader == null || leader.id() == asked)) {
                            resendUnlessLeading(asked);
                        } else {
                            send();
                        }
                    },
                    PAUSE_NANOS);
        }

        private void answered(int number, Reply<T> reply) {
            if (number != attempts) return;
            Check.present(leaderCheck).cancel();
            if (reply instanceof Reply.Unreachable<T>) {
                loop.schedule(this::send, PAUSE_NANOS);
            } else {
                then.accept(reply);
            }
        }
    }

    /** The leader, if there is one and its address is known. */
    private @Nullable Member leader() {
        Member leader = member.membership().member(member.raft().leadership().leader());
        return leader == null || leader.peerUrls().isEmpty() ? null : leader;
    }
}
