package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.rpc.Loop;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the current leader, retrying up to the request timeout while there is no leader or no response.
 * Thread-safe; callbacks run on the given event loop.
 */
public final class LeaderCalls {

    /** Delay between attempts, to avoid flooding a leader that refuses connections. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final LocalMember member;
    private final OtherMembers others;

    /** Sends requests on behalf of the given member. */
    public LeaderCalls(LocalMember member, OtherMembers others) {
        this.member = member;
        this.others = others;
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
                            case Reply.Unreachable(String _) -> new Reconfiguration.Result.Refused(Refusal.TIMEOUT);
                        }));
    }

    void renewLease(Loop loop, long id, Consumer<Reply<Long>> then) {
        ask(loop, (leader, timeout, answer) -> others.renewLease(leader, id, timeout, answer), then);
    }

    void leaseTimes(Loop loop, long id, boolean keys, Consumer<Reply<OtherMembers.LeaseTimes>> then) {
        ask(loop, (leader, timeout, answer) -> others.leaseTimes(leader, id, keys, timeout, answer), then);
    }

    private <T> void ask(Loop loop, Attempt<T> attempt, Consumer<Reply<T>> then) {
        attempt(loop, attempt, loop.nanoTime() + member.setup().timing().requestTimeoutNanos(), then);
    }

    private <T> void attempt(Loop loop, Attempt<T> attempt, long deadlineNanos, Consumer<Reply<T>> then) {
        long left = deadlineNanos - loop.nanoTime();
        Member leader =
                member.membership().member(member.consensus().leadership().leader());
        boolean led = leader != null && !leader.peerUrls().isEmpty();
        if (left <= 0) {
            then.accept(new Reply.Refused<>(led ? Refusal.TIMEOUT : Refusal.NO_LEADER));
            return;
        }
        Runnable again = () -> loop.schedule(() -> attempt(loop, attempt, deadlineNanos, then), PAUSE_NANOS);
        if (leader == null || !led) {
            again.run();
            return;
        }
        attempt.at(
                leader,
                left,
                reply -> loop.execute(() -> {
                    if (reply instanceof Reply.Unreachable<T>) {
                        again.run();
                    } else {
                        then.accept(reply);
                    }
                }));
    }
}
