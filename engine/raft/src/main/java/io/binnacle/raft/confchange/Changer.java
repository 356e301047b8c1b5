package io.binnacle.raft.confchange;

import io.binnacle.base.Check;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.quorum.IdSet;
import io.binnacle.raft.quorum.JointQuorum;
import io.binnacle.raft.tracker.Configuration;
import io.binnacle.raft.tracker.Progress;
import io.binnacle.raft.tracker.ProgressMap;
import io.binnacle.raft.tracker.Tracker;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the configuration that results from a change, without modifying the tracker's active one. New members are
 * first probed at the log's {@code lastIndex}, since the follower's response locates the match point faster than a
 * snapshot would.
 *
 * <p>An impossible change throws {@link IllegalArgumentException} with etcd's message.
 */
public record Changer(Tracker tracker, long lastIndex) {

    /** The new configuration and the progress of its members. */
    public record Changed(Configuration configuration, ProgressMap progress) {}

    /** Applies a change using the transition it specifies. */
    public Changed change(ConfChangeV2 change) {
        if (change.leavesJoint()) return leaveJoint();
        return change.entersJoint() ? enterJoint(change.autoLeave(), change.changes()) : simple(change.changes());
    }

    /**
     * Enters a joint configuration: the current voters become the outgoing half, and the changes apply to the incoming
     * half.
     */
    public Changed enterJoint(boolean autoLeave, List<ConfChangeSingle> changes) {
        Draft draft = new Draft();
        if (draft.isJoint()) throw new IllegalArgumentException("config is already joint");
        if (draft.incoming.isEmpty()) throw new IllegalArgumentException("can't make a zero-voter config joint");
        draft.outgoing = draft.incoming;
        draft.apply(changes);
        if (draft.incoming.isEmpty()) throw new IllegalArgumentException("removed all voters");
        draft.autoLeave = autoLeave;
        return draft.finish();
    }

    /** Leaves a joint configuration: the outgoing half is dropped, and pending learners become learners. */
    public Changed leaveJoint() {
        Draft draft = new Draft();
        if (!draft.isJoint()) throw new IllegalArgumentException("can't leave a non-joint config");
        for (int at = 0; at < draft.learnersNext.size(); at++) {
            long id = draft.learnersNext.at(at);
            draft.learners = draft.learners.plus(id);
            draft.progress.of(id).learner(true);
        }
        draft.learnersNext = IdSet.EMPTY;
        for (int at = 0; at < draft.outgoing.size(); at++) {
            long id = draft.outgoing.at(at);
            if (!draft.incoming.contains(id) && !draft.learners.contains(id)) draft.progress = draft.progress.minus(id);
        }
        draft.outgoing = IdSet.EMPTY;
        draft.autoLeave = false;
        return draft.finish();
    }

    /** Applies changes that affect at most one voter, so that the old and new majorities overlap, thesis §4.1. */
    public Changed simple(List<ConfChangeSingle> changes) {
        Draft draft = new Draft();
        if (draft.isJoint()) throw new IllegalArgumentException("can't apply simple config change in joint config");
        IdSet before = draft.incoming;
        draft.apply(changes);
        if (draft.incoming.isEmpty()) throw new IllegalArgumentException("removed all voters");
        if (before.differences(draft.incoming) > 1) {
            throw new IllegalArgumentException("more than one voter changed without entering joint config");
        }
        return draft.finish();
    }

    /**
     * Rebuilds a stored configuration by applying changes to an empty one, so that the usual invariants hold.
     *
     * @param tracker supplies the in-flight limits; its active configuration is replaced in the process
     */
    public static Changed restore(Tracker tracker, long lastIndex, ConfState stored) {
        List<ConfChangeSingle> out = new ArrayList<>();
        List<ConfChangeSingle> in = new ArrayList<>();
        for (long id : stored.votersOutgoing()) {
            out.add(new ConfChangeSingle(ConfChangeType.ADD_NODE, id));
            in.add(new ConfChangeSingle(ConfChangeType.REMOVE_NODE, id));
        }
        for (long id : stored.voters()) in.add(new ConfChangeSingle(ConfChangeType.ADD_NODE, id));
        for (long id : stored.learners()) in.add(new ConfChangeSingle(ConfChangeType.ADD_LEARNER_NODE, id));
        for (long id : stored.learnersNext()) in.add(new ConfChangeSingle(ConfChangeType.ADD_LEARNER_NODE, id));

        Changer changer = new Changer(tracker, lastIndex);
        tracker.switchTo(Configuration.EMPTY, ProgressMap.EMPTY);
        Changed reached = new Changed(Configuration.EMPTY, ProgressMap.EMPTY);
        for (ConfChangeSingle single : out.isEmpty() ? in : out) {
            reached = changer.simple(List.of(single));
            tracker.switchTo(reached.configuration(), reached.progress());
        }
        return out.isEmpty() ? reached : changer.enterJoint(stored.autoLeave(), in);
    }

    /** A configuration under construction. */
    private final class Draft {
        private IdSet incoming = tracker.configuration().incoming();
        private IdSet outgoing = tracker.configuration().outgoing();
        private IdSet learners = tracker.configuration().learners();
        private IdSet learnersNext = tracker.configuration().learnersNext();
        private boolean autoLeave = tracker.configuration().autoLeave();
        private ProgressMap progress = tracker.progress().copy();

        boolean isJoint() {
            return !outgoing.isEmpty();
        }

        void apply(List<ConfChangeSingle> changes) {
            for (ConfChangeSingle change : changes) {
                if (change.nodeId() == 0) continue; // etcd's marker for a change rejected at apply time
                switch (change.type()) {
                    case ADD_NODE -> makeVoter(change.nodeId());
                    case ADD_LEARNER_NODE -> makeLearner(change.nodeId());
                    case REMOVE_NODE -> remove(change.nodeId());
                    case UPDATE_NODE -> {}
                }
            }
        }

        private void makeVoter(long id) {
            if (progress.get(id) == null) begin(id, false);
            progress.of(id).learner(false);
            learners = learners.minus(id);
            learnersNext = learnersNext.minus(id);
            incoming = incoming.plus(id);
        }

        /** A voter in the outgoing half cannot be a learner yet, so it is staged in learnersNext. */
        private void makeLearner(long id) {
            Progress known = progress.get(id);
            if (known == null) {
                begin(id, true);
                learners = learners.plus(id);
                return;
            }
            if (known.isLearner()) return;
            remove(id);
            if (outgoing.contains(id)) {
                learnersNext = learnersNext.plus(id);
            } else {
                known.learner(true);
                learners = learners.plus(id);
            }
            progress = progress.plus(id, known);
        }

        private void remove(long id) {
            if (progress.get(id) == null) return;
            incoming = incoming.minus(id);
            learners = learners.minus(id);
            learnersNext = learnersNext.minus(id);
            if (!outgoing.contains(id)) progress = progress.minus(id); // otherwise it is still a voter
        }

        private void begin(long id, boolean learner) {
            // Start as active, so that check-quorum gives a newly added member time to respond.
            Progress fresh = new Progress(0, Math.max(lastIndex, 1), learner, true, tracker.newInflights());
            progress = progress.plus(id, fresh);
        }

        Changed finish() {
            Configuration configuration =
                    new Configuration(JointQuorum.of(incoming, outgoing), autoLeave, learners, learnersNext);
            checkInvariants(configuration, progress);
            return new Changed(configuration, progress);
        }
    }

    private static void checkInvariants(Configuration configuration, ProgressMap progress) {
        IdSet voters = configuration.voters().all();
        for (int at = 0; at < voters.size(); at++) {
            Check.that(progress.get(voters.at(at)) != null, "no progress for a voter");
        }
        for (int at = 0; at < configuration.learners().size(); at++) {
            long id = configuration.learners().at(at);
            Check.that(!voters.contains(id), "a learner is also a voter");
            Check.that(progress.of(id).isLearner(), "a learner is tracked as a voter");
        }
        for (int at = 0; at < configuration.learnersNext().size(); at++) {
            long id = configuration.learnersNext().at(at);
            Check.that(configuration.outgoing().contains(id), "a pending learner is not an outgoing voter");
            Check.that(!progress.of(id).isLearner(), "a pending learner is already tracked as a learner");
        }
        if (!configuration.voters().isJoint()) {
            Check.that(configuration.learnersNext().isEmpty(), "pending learners outside a joint configuration");
            Check.that(!configuration.autoLeave(), "auto-leave outside a joint configuration");
        }
    }
}
