package io.binnacle.member.replication.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.base.MemberIds;
import io.binnacle.base.url.MemberUrl;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.rpc.Loop;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds, removes, updates and promotes members: runs the prechecks in etcd's order, then proposes a log entry. The
 * leader runs them again as the entry enters the log, whoever proposed it. Each callback runs once, on any thread.
 * Thread-safe.
 */
public final class Reconfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(Reconfiguration.class);
    /** Fraction of the leader's log, in tenths, that a learner needs for promotion. */
    private static final long READY_TENTHS = 9;
    /** How long a member must have been connected to count as healthy. */
    private static final long HEALTHY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LocalMember member;
    private final LeaderCalls leader;
    private final boolean strict;
    private final LongAdder promotions = new LongAdder();
    private final Map<Refusal, LongAdder> refusedPromotions = new ConcurrentHashMap<>();

    /** {@code strict} corresponds to {@code --strict-reconfig-check}. */
    public Reconfiguration(LocalMember member, LeaderCalls leader, boolean strict) {
        this.member = member;
        this.leader = leader;
        this.strict = strict;
        member.raft().checkChanges(this::recheck);
    }

    /** The outcome of a membership change. */
    public sealed interface Result {

        /** The change has been applied locally; holds the resulting members. */
        record Changed(List<Member> members) implements Result {}

        /** Nothing changed, as far as this member knows. */
        record Refused(Refusal why) implements Result {}
    }

    /** Receives the outcome of a change. */
    @FunctionalInterface
    public interface Caller extends Consumer<Result> {

        /**
         * Whether the caller is still waiting. If not, a change that is not yet in the log is dropped. May be called
         * from any thread.
         */
        default boolean wanted() {
            return true;
        }
    }

    /** Builds the member described by an add request; null if the URLs are invalid. */
    public @Nullable Member newcomer(List<String> peerUrls, boolean learner) {
        List<String> urls = urlsOf(peerUrls);
        if (urls == null) return null;
        long seconds = TimeUnit.MILLISECONDS.toSeconds(member.clock().wallMillis());
        return new Member(MemberIds.added(urls, seconds), urls, learner, "", List.of());
    }

    /** The URLs in stored form; null if the list is empty or contains an invalid member URL. */
    private static @Nullable List<String> urlsOf(List<String> texts) {
        try {
            return texts.isEmpty() ? null : MemberUrl.sorted(texts);
        } catch (MemberUrl.Invalid invalid) {
            return null; // the caller reports this to the client
        }
    }

    /** Adds a member. Here and below, {@code deadlineNanos} is the caller's deadline on this member's clock. */
    public void add(Member newcomer, long deadlineNanos, Caller then) {
        Refusal refusal = mayAdd(check(HEALTHY_NANOS), newcomer.learner(), newcomer.toJson());
        ConfChangeType type = newcomer.learner() ? ConfChangeType.ADD_LEARNER_NODE : ConfChangeType.ADD_NODE;
        proposeUnless(refusal, type, newcomer.id(), newcomer.toJson(), deadlineNanos, then);
    }

    /** Removes a member, possibly this one. */
    public void remove(long id, long deadlineNanos, Caller then) {
        Refusal refusal = mayRemove(check(HEALTHY_NANOS), id);
        proposeUnless(refusal, ConfChangeType.REMOVE_NODE, id, null, deadlineNanos, then);
    }

    /**
     * Updates a member's peer URLs, preserving their order. URLs that cannot be dialled are rejected, since they would
     * crash every etcd process that applies the change. A cluster's only member may set any value.
     */
    public void update(long id, List<String> peerUrls, long deadlineNanos, Caller then) {
        Bytes updated = new Member(id, peerUrls, false, "", List.of()).toJson();
        proposeUnless(mayUpdate(id, updated), ConfChangeType.UPDATE_NODE, id, updated, deadlineNanos, then);
    }

    private void proposeUnless(
            @Nullable Refusal refusal,
            ConfChangeType type,
            long id,
            @Nullable Bytes context,
            long deadlineNanos,
            Caller then) {
        if (refusal == null) {
            propose(type, id, context, Leadership.ANY_TERM, deadlineNanos, then, then);
        } else {
            then.accept(new Result.Refused(refusal));
        }
    }

    /**
     * Promotes a learner to a voter. Only the leader knows the learner's progress, so other members forward the
     * request, trying for up to the request timeout. So does a leader that is deposed before its decision is in the
     * log.
     *
     * @param loop the calling event loop, which awaits the result
     * @param token auth token to forward, or null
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
                case Result.Changed unused -> {
                    promotions.increment();
                    then.accept(result);
                }
            }
        };
        LoopWait.untilApplied(
                member.applying(),
                loop,
                () -> member.raft().matches(matches -> {
                    Refusal refusal = mayPromote(id, matches.byId());
                    if (refusal != null) {
                        here.accept(new Result.Refused(refusal));
                    } else {
                        propose(
                                ConfChangeType.ADD_NODE,
                                id,
                                Member.promotion(id),
                                matches.term(),
                                deadlineNanos,
                                here,
                                then);
                    }
                }),
                () -> here.accept(new Result.Refused(Refusal.TIMEOUT_WAIT_APPLIED)));
    }

    /** How many learners this member has promoted as leader. */
    public long promotions() {
        return promotions.sum();
    }

    /** How many promotions this member has rejected as leader, by reason. */
    public Map<Refusal, Long> refusedPromotions() {
        Map<Refusal, Long> counts = new EnumMap<>(Refusal.class);
        refusedPromotions.forEach((why, count) -> counts.put(why, count.sum()));
        return counts;
    }

    /**
     * The leader's check of any member's change, against the members as the earlier changes have left them. The asked
     * member has demanded connections of five seconds. Here any connection counts, or a leader that has just started
     * would refuse what etcd allows. What apply refuses in any case is left to it.
     */
    private @Nullable Refusal recheck(ConfChange change) {
        ReconfigurationCheck check = check(0);
        long id = change.nodeId();
        Member known = check.cluster().member(id);
        Bytes context = Objects.requireNonNullElse(change.context(), Bytes.EMPTY);
        if (check.cluster().removed().contains(id)) return null;
        return switch (change.type()) {
            case ADD_NODE -> {
                if (known == null) yield mayAdd(check, false, context);
                yield known.learner() ? mayPromote(id, member.raft().matches().byId()) : null;
            }
            case REMOVE_NODE -> mayRemove(check, id);
            case ADD_LEARNER_NODE -> null; // the quorum stays as it is
            case UPDATE_NODE -> mayUpdate(id, context);
        };
    }

    private @Nullable Refusal mayAdd(ReconfigurationCheck check, boolean learner, Bytes newcomer) {
        Refusal refusal = strict ? check.mayAdd(learner) : null;
        return logged(refusal, "add", "requested-member-add", newcomer.toUtf8(), "majority");
    }

    private @Nullable Refusal mayRemove(ReconfigurationCheck check, long id) {
        Refusal refusal = strict || check.cluster().isLastVoter(id) ? check.mayRemove(id) : null;
        return logged(refusal, "remove", "requested-member-remove", Member.hex(id), "all");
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
        Refusal refusal = strict ? check(0).mayPromote() : null;
        return logged(refusal, "promote", "requested-member-remove-id", Member.hex(id), "");
    }

    private @Nullable Refusal mayUpdate(long id, Bytes updated) {
        Membership.State cluster = member.membership();
        if (cluster.members().size() == 1 || cluster.member(id) == null) return null;
        try {
            return urlsOf(Member.fromJson(updated).peerUrls()) == null ? Refusal.MEMBER_BAD_URLS : null;
        } catch (IOException malformed) {
            return Refusal.MEMBER_BAD_URLS;
        }
    }

    /** Logs a refusal in etcd's words, and returns it. {@code peers} says which ones should have been connected. */
    private @Nullable Refusal logged(
            @Nullable Refusal refusal, String request, String key, String subject, String peers) {
        if (refusal == null) return null;
        String why = refusal == Refusal.NOT_ENOUGH_STARTED
                ? "not enough healthy members"
                : "local member has not been connected to " + peers + " peers, reconfigure breaks active quorum";
        LOG.atWarn()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue(key, subject)
                .addKeyValue("error", refusal.toString())
                .log("rejecting member " + request + " request; " + why);
        return refusal;
    }

    private ReconfigurationCheck check(long healthyNanos) {
        return new ReconfigurationCheck(
                member.membership(),
                member.id(),
                member.raft()::activeSince,
                member.clock().nanoTime() - healthyNanos);
    }

    private void propose(
            ConfChangeType type,
            long id,
            @Nullable Bytes context,
            long term,
            long deadlineNanos,
            Consumer<Result> then,
            Caller caller) {
        member.raft().proposeConfChange(type, id, context, term, deadlineNanos, new Completion() {
            @Override
            public void complete(Outcome outcome) {
                then.accept(
                        switch (outcome) {
                            case Outcome.Done unused ->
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
