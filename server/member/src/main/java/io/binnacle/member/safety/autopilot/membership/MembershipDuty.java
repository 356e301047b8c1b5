package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Change;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Kind;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Response;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.config.Pod;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.Status;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * While this member leads, it samples which members answer and keep up. It then proposes the changes of membership that
 * {@link MembershipRules} and {@link StopRules} ask for, one at a time.
 */
public final class MembershipDuty extends Duty {

    /** Raft forgets who has answered once per election timeout, so a single sample could miss a live member. */
    private static final int SAMPLES_PER_ELECTION = 4;
    /** Bounds what peers can queue for the core thread. A further asker is told to wait, and asks again. */
    private static final int REQUESTS_MAX = 16;

    private final long electionNanos;
    private final long periodNanos;
    private final @Nullable ScaleWatch watch;
    private final Semaphore requests = new Semaphore(REQUESTS_MAX);

    private Map<Long, MemberActivity> activities = Map.of();
    /** The term and the commit index at the last sample. */
    private long observedTerm;

    private long committed;

    private boolean changing;

    /** {@code watch} is null outside a StatefulSet. */
    public MembershipDuty(LocalMember member, @Nullable ScaleWatch watch) {
        super("membership", member, member.setup().timing().electionNanos() / SAMPLES_PER_ELECTION);
        this.electionNanos = member.setup().timing().electionNanos();
        this.watch = watch;
        this.periodNanos = electionNanos / SAMPLES_PER_ELECTION;
    }

    @Override
    protected void round() {
        if (leads()) member.raft().status(this.<@Nullable Status>await(this::sample));
    }

    /** Each sample counts as one period, so that a pause of this process is not taken for the others' silence. */
    private void sample(@Nullable Status status) {
        if (status == null) return;
        boolean continues = status.hardState().term() == observedTerm;
        Map<Long, MemberActivity> now = new HashMap<>();
        for (Status.Member each : status.members()) {
            MemberActivity before = activities.get(each.id());
            boolean answered = each.recentActive() || each.id() == member.id();
            now.put(
                    each.id(),
                    before == null || !continues
                            ? MemberActivity.NEW
                            : before.after(periodNanos, electionNanos, answered, each.match() >= committed));
        }
        activities = now;
        observedTerm = status.hardState().term();
        committed = status.hardState().commit();
        Change change = unasked();
        if (change != null) begin(change, this::unasked, outcome -> {});
    }

    /** The change that the rules call for without a request. */
    private @Nullable Change unasked() {
        MembershipRules rules = rules();
        Change promotion = rules.promotion();
        if (promotion != null) return promotion;
        Pod pod = rules.pod();
        if (watch == null || pod == null || !rules.leads()) return null;
        Change departure = rules.departure(watch::isUp);
        if (departure != null) return departure;
        return new StopRules(pod, rules.cluster().members(), activities, electionNanos, watch.stops(), watch::isUp)
                .removal();
    }

    private MembershipRules rules() {
        Leadership now = member.raft().leadership();
        return new MembershipRules(
                member.membership(),
                now.local() && now.term() == observedTerm,
                activities,
                electionNanos,
                member.setup().cluster().learnersMax(),
                member.setup().autopilot().patienceNanos(),
                member.setup().cluster().pod(),
                watch == null ? Scale.Unknown.UNREAD : watch.scale());
    }

    /** Answers a request, on any thread. May be called from any thread. */
    void onRequest(MembershipRequest.Replace asker, Consumer<MembershipResponse> then) {
        enqueue(() -> replace(asker, then), then);
    }

    /** Answers a request to move, given whether the asker's old and new addresses responded to a probe. */
    void onRequest(
            MembershipRequest.Move asker, boolean oldAnswers, boolean newAnswers, Consumer<MembershipResponse> then) {
        Consumer<Response> answer = decision -> then.accept(answer(decision, false));
        Consumer<Outcome> changed = outcome -> answer.accept(
                outcome instanceof Outcome.Refused(Refusal why)
                        ? Response.waits(why.text())
                        : new Response(Kind.GRANTED, asker.id(), ""));
        enqueue(() -> carryOut(() -> rules().on(asker, oldAnswers, newAnswers), answer, changed), then);
    }

    private void enqueue(Runnable request, Consumer<MembershipResponse> then) {
        if (requests.tryAcquire()) {
            onCore(Runnable::run).accept(() -> {
                requests.release();
                request.run();
            });
        } else {
            then.accept(answer(Response.waits("too many requests"), false));
        }
    }

    /** Goes on from the removal to the addition without another request, so that the place is not left empty. */
    private void replace(MembershipRequest.Replace asker, Consumer<MembershipResponse> then) {
        carryOut(() -> rules().on(asker), decision -> then.accept(answer(decision, asker.resumes())), outcome -> {
            if (outcome instanceof Outcome.Refused(Refusal why)) {
                boolean byAnother = why == Refusal.MEMBER_NOT_FOUND;
                then.accept(answer(Response.waits(why.text()), asker.resumes() || !byAnother));
            } else {
                replace(asker.resumed(), then);
            }
        });
    }

    private MembershipResponse answer(Response decision, boolean acted) {
        return new MembershipResponse(decision, acted, member.membership().members());
    }

    private void carryOut(Supplier<MembershipDecision> rule, Consumer<Response> answer, Consumer<Outcome> changed) {
        switch (rule.get()) {
            case Response response -> answer.accept(response);
            case Change change -> {
                if (!member.autopilot().allows(change.action())) {
                    answer.accept(Response.refuses(change.action().label() + " is off on "
                            + member.setup().attributes().name()));
                } else if (!begin(change, rule, changed)) {
                    answer.accept(Response.waits("another change is under way or was just made"));
                }
            }
        }
    }

    /** What no rule may ever ask for. */
    private void check(Change change) {
        Member subject = change.member();
        Membership.State cluster = member.membership();
        switch (change.type()) {
            case REMOVE_NODE -> Check.that(subject.id() != member.id(), "the leader removes itself: %s", change);
            case ADD_LEARNER_NODE -> {
                Check.that(subject.learner(), "a member is added as a voter: %s", change);
                Check.that(!cluster.removed().contains(subject.id()), "a removed id returns: %s", change);
            }
            case ADD_NODE -> Check.that(subject.hasRun(), "a learner that never ran is promoted: %s", change);
            case UPDATE_NODE -> Check.that(cluster.member(subject.id()) != null, "a stranger is moved: %s", change);
        }
    }

    /**
     * Proposes a change, unless one is in flight or the action is cooling down. Additions, removals and promotions rest
     * on what this leader has observed, so they are dropped if its term ends first. Any change is dropped if its rule
     * no longer calls for it when its turn comes.
     */
    private boolean begin(
            Change change, Supplier<? extends @Nullable MembershipDecision> rule, Consumer<Outcome> then) {
        check(change);
        if (changing || member.health().state().isDamaged()) return false;
        if (!member.autopilot().take(change.action(), change.reason())) return false;
        changing = true;
        long id = change.member().id();
        Bytes context = switch (change.type()) {
            case REMOVE_NODE -> null;
            case ADD_NODE -> Member.promotion(id);
            case ADD_LEARNER_NODE, UPDATE_NODE -> change.member().toJson();
        };
        long within = change.type() == ConfChangeType.UPDATE_NODE ? Leadership.ANY_TERM : observedTerm;
        Consumer<Outcome> ended = onCore(outcome -> {
            changing = false;
            then.accept(outcome);
        });
        long deadlineNanos = member.clock().nanoTime() + member.setup().timing().requestTimeoutNanos();
        member.raft().proposeConfChange(change.type(), id, context, within, deadlineNanos, new Completion() {
            @Override
            public void complete(Outcome outcome) {
                ended.accept(outcome);
            }

            @Override
            public boolean wanted() {
                return rule.get() instanceof Change now
                        && now.action() == change.action()
                        && now.member().id() == id;
            }
        });
        return true;
    }
}
