package io.binnacle.member.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.base.MemberIds;
import io.binnacle.base.url.MemberUrl;
import io.binnacle.member.apply.Completion;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.rpc.Loop;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds, removes, moves and promotes members: what can be judged before, in etcd's order, then an entry in the log.
 * Answers come once, on any thread. Safe for all threads.
 */
public final class Reconfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(Reconfiguration.class);
    /** How much of the leader's log a learner must have, in tenths, to get a vote. */
    private static final long READY_TENTHS = 9;

    private final LocalMember member;
    private final LeaderCalls leader;
    private final boolean strict;
    private final LongAdder promotions = new LongAdder();
    private final Map<Refusal, LongAdder> refusedPromotions = new ConcurrentHashMap<>();

    /** Of this member; {@code strict} as {@code --strict-reconfig-check}. */
    public Reconfiguration(LocalMember member, LeaderCalls leader, boolean strict) {
        this.member = member;
        this.leader = leader;
        this.strict = strict;
    }

    /** What became of a change. */
    public sealed interface Result {

        /** It is in force here; the members afterwards. */
        record Changed(List<Member> members) implements Result {}

        /** Nothing changed, as far as this member knows. */
        record Refused(Refusal why) implements Result {}
    }

    /** Who is told what became of a change. */
    @FunctionalInterface
    public interface Caller extends Consumer<Result> {

        /** Whether it still waits; a change that has not entered the log is given up without. Any thread. */
        default boolean wanted() {
            return true;
        }
    }

    /** The member that a request to add one describes; null if its URLs are none. */
    public @Nullable Member newcomer(List<String> peerUrls, boolean learner) {
        List<String> urls = urlsOf(peerUrls);
        if (urls == null) return null;
        long seconds = TimeUnit.MILLISECONDS.toSeconds(member.clock().wallMillis());
        return new Member(MemberIds.added(urls, seconds), urls, learner, "", List.of());
    }

    /** The URLs as they are stored; null if there is none or one of them is no URL of a member. */
    private static @Nullable List<String> urlsOf(List<String> texts) {
        try {
            return texts.isEmpty() ? null : MemberUrl.sorted(texts);
        } catch (MemberUrl.Invalid _) {
            return null; // the caller says so to the client
        }
    }

    /** Adds a member; {@code deadlineNanos} is when the caller stops waiting, here as below on this member's clock. */
    public void add(Member newcomer, long deadlineNanos, Caller then) {
        Refusal refusal = strict ? check().mayAdd(newcomer.learner()) : null;
        if (refusal != null) {
            String why = refusal == Refusal.NOT_ENOUGH_STARTED
                    ? "rejecting member add request; not enough healthy members"
                    : "rejecting member add request; local member has not been connected to majority peers, "
                            + "reconfigure breaks active quorum";
            LOG.atWarn()
                    .addKeyValue("local-member-id", Member.hex(member.id()))
                    .addKeyValue("requested-member-add", newcomer.toJson().toUtf8())
                    .addKeyValue("error", refusal.toString())
                    .log(why);
            then.accept(new Result.Refused(refusal));
            return;
        }
        propose(
                newcomer.learner() ? ConfChangeType.ADD_LEARNER_NODE : ConfChangeType.ADD_NODE,
                newcomer.id(),
                newcomer.toJson(),
                deadlineNanos,
                then,
                then);
    }

    /** Removes a member, this one perhaps. */
    public void remove(long id, long deadlineNanos, Caller then) {
        Refusal refusal = strict ? check().mayRemove(id) : null;
        if (refusal != null) {
            String why = refusal == Refusal.NOT_ENOUGH_STARTED
                    ? "rejecting member remove request; not enough healthy members"
                    : "rejecting member remove request; local member has not been connected to all peers, "
                            + "reconfigure breaks active quorum";
            LOG.atWarn()
                    .addKeyValue("local-member-id", Member.hex(member.id()))
                    .addKeyValue("requested-member-remove", Member.hex(id))
                    .addKeyValue("error", refusal.toString())
                    .log(why);
            then.accept(new Result.Refused(refusal));
            return;
        }
        propose(ConfChangeType.REMOVE_NODE, id, null, deadlineNanos, then, then);
    }

    /**
     * Moves a member to other peer URLs, which are kept in the order given. What no member could dial is refused, since
     * it would end every etcd process that applies it; about itself alone a member may say anything.
     */
    public void update(long id, List<String> peerUrls, long deadlineNanos, Caller then) {
        Membership.State cluster = member.membership();
        boolean othersHear = cluster.members().size() > 1 && cluster.member(id) != null;
        if (othersHear && urlsOf(peerUrls) == null) {
            then.accept(new Result.Refused(Refusal.MEMBER_BAD_URLS));
            return;
        }
        propose(
                ConfChangeType.UPDATE_NODE,
                id,
                new Member(id, peerUrls, false, "", List.of()).toJson(),
                deadlineNanos,
                then,
                then);
    }

    /**
     * Gives a learner a vote. Only the leader knows how far its log is, so it is asked, for up to the request timeout,
     * if that is another.
     *
     * @param loop on which this is called, and which waits
     * @param token credentials to pass on, null for none
     */
    public void promote(Loop loop, long id, @Nullable String token, long deadlineNanos, Caller then) {
        Consumer<Result> here = result -> {
            switch (result) {
                case Result.Refused(Refusal why)
                when why == Refusal.NOT_LEADER -> loop.execute(() -> leader.promote(loop, id, token, then));
                case Result.Refused(Refusal why) -> {
                    refusedPromotions
                            .computeIfAbsent(why, first -> new LongAdder())
                            .increment();
                    then.accept(result);
                }
                case Result.Changed _ -> {
                    promotions.increment();
                    then.accept(result);
                }
            }
        };
        CatchUp.await(
                member,
                loop,
                () -> member.matches(matches -> {
                    Refusal refusal = mayPromote(id, matches);
                    if (refusal != null) {
                        here.accept(new Result.Refused(refusal));
                    } else {
                        propose(ConfChangeType.ADD_NODE, id, promotionOf(id), deadlineNanos, here, then);
                    }
                }),
                () -> here.accept(new Result.Refused(Refusal.TIMEOUT_WAIT_APPLIED)));
    }

    /** How many learners this member has promoted as leader. */
    public long promotions() {
        return promotions.sum();
    }

    /** How many promotions it has refused as leader, by why. */
    public Map<Refusal, Long> refusedPromotions() {
        Map<Refusal, Long> counts = new EnumMap<>(Refusal.class);
        refusedPromotions.forEach((why, count) -> counts.put(why, count.sum()));
        return counts;
    }

    private @Nullable Refusal mayPromote(long id, Map<Long, Long> matches) {
        Long leaders = matches.get(member.id());
        if (leaders == null) return Refusal.NOT_LEADER;
        Long learners = matches.get(id);
        if (learners == null) return Refusal.MEMBER_NOT_FOUND;
        if (learners * 10 < leaders * READY_TENTHS) {
            LOG.atError()
                    .addKeyValue("learner-ready-percent", learners / (double) leaders)
                    .addKeyValue("ready-percent-threshold", READY_TENTHS / 10.0)
                    .log("rejecting promote learner: learner is not ready");
            return Refusal.LEARNER_NOT_READY;
        }
        Refusal refusal = strict ? check().mayPromote() : null;
        if (refusal != null) {
            LOG.atWarn()
                    .addKeyValue("local-member-id", Member.hex(member.id()))
                    .addKeyValue("requested-member-remove-id", Member.hex(id))
                    .addKeyValue("error", refusal.toString())
                    .log("rejecting member promote request; not enough healthy members");
        }
        return refusal;
    }

    /** The form of a promotion in the log. */
    private static Bytes promotionOf(long id) {
        return Bytes.utf8("{\"id\":" + Long.toUnsignedString(id) + ",\"peerURLs\":null,\"isPromote\":true}");
    }

    private ReconfigurationCheck check() {
        return new ReconfigurationCheck(
                member.membership(),
                member.id(),
                member::activeSince,
                member.clock().nanoTime());
    }

    private void propose(
            ConfChangeType type,
            long id,
            @Nullable Bytes context,
            long deadlineNanos,
            Consumer<Result> then,
            Caller caller) {
        member.proposeConfChange(type, id, context, deadlineNanos, new Completion() {
            @Override
            public void complete(Outcome outcome) {
                then.accept(
                        switch (outcome) {
                            case Outcome.Done _ ->
                                new Result.Changed(member.membership().members());
                            case Outcome.Refused(Refusal why) -> new Result.Refused(why);
                        });
            }

            @Override
            public boolean wanted() {
                return caller.wanted();
            }
        });
    }
}
