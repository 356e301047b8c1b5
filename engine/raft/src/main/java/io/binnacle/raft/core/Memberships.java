package io.binnacle.raft.core;

import io.binnacle.base.Check;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.SnapshotStage;
import io.binnacle.raft.confchange.Changer;
import io.binnacle.raft.confchange.ConfChangeV2;
import io.binnacle.raft.tracker.Configuration;
import io.binnacle.raft.tracker.Progress;
import io.binnacle.raft.tracker.ProgressMap;

/** Activates configurations: on restart, when a change is applied, and when a snapshot is received. */
record Memberships(Core core, Replication replication, Reads reads) {

    /** Activates a stored configuration. */
    void restore(ConfState stored) {
        Changer.Changed restored = Changer.restore(core.tracker, core.log.lastIndex(), stored);
        switchTo(restored.configuration(), restored.progress());
        ConfState reached = restored.configuration().confState();
        Check.that(stored.isEquivalentTo(reached), "membership %s was restored as %s", stored, reached);
    }

    /**
     * Activates a change as its entry is applied. No entry is handed out until a received snapshot is installed, so a
     * change that arrives before then is older than the snapshot, whose configuration is already active.
     */
    void apply(ConfChangeV2 change) {
        if (core.log.snapshotStage() != SnapshotStage.INSTALLED) return;
        Changer.Changed changed = new Changer(core.tracker, core.log.lastIndex()).change(change);
        switchTo(changed.configuration(), changed.progress());
    }

    private void switchTo(Configuration configuration, ProgressMap progress) {
        core.tracker.switchTo(configuration, progress);
        core.info(Core.hex(core.id) + " switched to configuration " + configuration);
        Progress own = progress.get(core.id);
        if (!core.isLeader()) return;
        if (own == null || own.isLearner()) {
            if (core.options.stepDownOnRemoval()) core.becomeFollower(core.term(), NodeId.NONE);
            return;
        }
        if (configuration.incoming().isEmpty()) return;

        if (core.tryCommit()) { // a smaller quorum may already be satisfied
            reads.onCommit();
            replication.appendToAll();
        } else {
            replication.appendMissingToAll(); // new members need not wait for a heartbeat
        }
        if (core.transferee() != NodeId.NONE && !configuration.voters().contains(core.transferee())) {
            core.abortTransfer();
        }
    }

    /**
     * Replaces the log with a snapshot, unless the log already covers it or this member is not in its configuration.
     */
    boolean receive(Snapshot snapshot) {
        if (snapshot.index() <= core.log.committed()) return false;
        if (core.role() != Role.FOLLOWER) {
            core.warn(Core.hex(core.id) + " attempted to restore snapshot as leader; should never happen");
            core.becomeFollower(core.term() + 1, NodeId.NONE);
            return false;
        }
        ConfState members = snapshot.confState();
        if (!members.contains(core.id)) {
            core.warn(Core.hex(core.id) + " attempted to restore snapshot but it is not in the ConfState " + members
                    + "; should never happen");
            return false;
        }
        if (core.log.matches(snapshot.term(), snapshot.index())) {
            core.info(describe() + " fast-forwarded commit to snapshot" + describe(snapshot));
            core.log.commitTo(snapshot.index());
            return false;
        }
        core.log.restore(snapshot);
        restore(members);
        core.info(describe() + " restored snapshot" + describe(snapshot));
        return true;
    }

    private String describe() {
        return Core.hex(core.id) + " [commit: " + core.log.committed() + ", lastindex: " + core.log.lastIndex()
                + ", lastterm: " + core.log.lastTerm() + "]";
    }

    static String describe(Snapshot snapshot) {
        return " [index: " + snapshot.index() + ", term: " + snapshot.term() + "]";
    }
}
