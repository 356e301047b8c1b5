package io.binnacle.member.membership;

import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.membership.Ruling.Change;
import io.binnacle.member.membership.Ruling.Kind;
import io.binnacle.member.membership.Ruling.Word;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.Status;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The core agent that watches the members while it leads, and makes the changes that the rules ask for, one by one. */
public final class MembershipDuty implements Agent {

    private static final int LOOKS_PER_ELECTION = 4;
    private static final int PETITIONS_MAX = 16;

    private final LocalMember member;
    private final long electionNanos;
    private final long periodNanos;
    private final Queue<Runnable> petitions = new ArrayBlockingQueue<>(PETITIONS_MAX);
    /** Holds at most the outcome of one change. */
    private final Queue<Runnable> outcomes = new ConcurrentLinkedQueue<>();

    private Map<Long, Presence> presences = Map.of();
    /** The term and the commit index at the last look. */
    private long term;

    private long committed;
    private long dueNanos;
    private boolean looking;
    private boolean changing;

    /** Looks after the cluster of this member. */
    public MembershipDuty(LocalMember member) {
        this.member = member;
        this.electionNanos = member.setup().timing().electionNanos();
        this.periodNanos = electionNanos / LOOKS_PER_ELECTION;
        this.dueNanos = member.clock().nanoTime() + periodNanos;
    }

    @Override
    public String name() {
        return "membership";
    }

    @Override
    public int doWork() {
        int work = run(outcomes) + run(petitions);
        long now = member.clock().nanoTime();
        if (now - dueNanos < 0) return work;
        dueNanos = now + periodNanos;
        if (looking || !member.consensus().leadership().local()) return work;
        looking = true;
        member.raft().status(this::look);
        return work + 1;
    }

    private static int run(Queue<Runnable> steps) {
        Runnable next = steps.poll();
        if (next == null) return 0;
        next.run();
        return 1;
    }

    @Override
    public long nextDeadlineNanos() {
        return dueNanos;
    }

    /** Each look counts as one period, so that a pause of this process is not taken for the others' silence. */
    private void look(@Nullable Status status) {
        looking = false;
        if (status == null) return;
        boolean continues = status.hardState().term() == term;
        Map<Long, Presence> now = new HashMap<>();
        for (Status.Member each : status.members()) {
            Presence before = presences.get(each.id());
            boolean answered = each.recentActive() || each.id() == member.id();
            now.put(
                    each.id(),
                    before == null || !continues
                            ? Presence.NEW
                            : before.after(periodNanos, electionNanos, answered, each.match() >= committed));
        }
        presences = now;
        term = status.hardState().term();
        committed = status.hardState().commit();
        Change promotion = rules().promotion();
        if (promotion != null) begin(promotion, outcome -> {});
    }

    private MembershipRules rules() {
        Leadership now = member.consensus().leadership();
        return new MembershipRules(
                member.membership(),
                now.local() && now.term() == term ? presences : Map.of(),
                electionNanos,
                member.setup().cluster().learnersMax(),
                member.setup().autopilot().patienceNanos());
    }

    /** Answers a petition, on any thread. May be called from any thread. */
    void hear(Petition.Replace asker, Consumer<Answer> then) {
        enqueue(() -> replace(asker, then), then);
    }

    /** As above, given what answered at the two addresses. */
    void hear(Petition.Move asker, boolean oldAnswers, boolean newAnswers, Consumer<Answer> then) {
        Consumer<Word> answer = word -> then.accept(answer(word, false));
        Consumer<Outcome> changed = outcome -> answer.accept(
                outcome instanceof Outcome.Refused(Refusal why)
                        ? Word.waits(why.text())
                        : new Word(Kind.GRANTED, asker.id(), ""));
        enqueue(() -> carryOut(rules().on(asker, oldAnswers, newAnswers), answer, changed), then);
    }

    private void enqueue(Runnable petition, Consumer<Answer> then) {
        if (petitions.offer(petition)) {
            member.agents().wakeCore();
        } else {
            then.accept(answer(Word.waits("too many petitions"), false));
        }
    }

    /** Goes on from the removal to the addition without another petition, so that the place is not left empty. */
    private void replace(Petition.Replace asker, Consumer<Answer> then) {
        carryOut(rules().on(asker), word -> then.accept(answer(word, asker.resumes())), outcome -> {
            if (outcome instanceof Outcome.Refused(Refusal why)) {
                boolean byAnother = why == Refusal.MEMBER_NOT_FOUND;
                then.accept(answer(Word.waits(why.text()), asker.resumes() || !byAnother));
            } else {
                replace(asker.resumed(), then);
            }
        });
    }

    private Answer answer(Word word, boolean acted) {
        return new Answer(word, acted, member.membership().members());
    }

    private void carryOut(Ruling ruling, Consumer<Word> answer, Consumer<Outcome> changed) {
        switch (ruling) {
            case Word word -> answer.accept(word);
            case Change change -> {
                if (!member.autopilot().allows(change.action())) {
                    answer.accept(Word.refuses(change.action().label() + " is off on "
                            + member.setup().attributes().name()));
                } else if (!begin(change, changed)) {
                    answer.accept(Word.waits("another change is under way or was just made"));
                }
            }
        }
    }

    /** Proposes a change unless it is too early for one. What rests on a leader's observations ends with its term. */
    private boolean begin(Change change, Consumer<Outcome> then) {
        if (changing || member.soundness().isDamaged()) return false;
        if (!member.autopilot().take(change.action(), change.reason())) return false;
        changing = true;
        long id = change.member().id();
        Bytes context = switch (change.type()) {
            case REMOVE_NODE -> null;
            case ADD_NODE -> Member.promotion(id);
            case ADD_LEARNER_NODE, UPDATE_NODE -> change.member().toJson();
        };
        long within = change.type() == ConfChangeType.UPDATE_NODE ? Leadership.ANY_TERM : term;
        long deadlineNanos = member.clock().nanoTime() + member.setup().timing().requestTimeoutNanos();
        member.raft().proposeConfChange(change.type(), id, context, within, deadlineNanos, outcome -> {
            outcomes.add(() -> {
                changing = false;
                then.accept(outcome);
            });
            member.agents().wakeCore();
        });
        return true;
    }
}
