package io.binnacle.raft.core;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.RaftLogger.Level;
import io.binnacle.raft.StepResult;
import io.binnacle.raft.confchange.ConfChangeV2;
import io.binnacle.raft.confchange.MembershipChange;
import io.binnacle.raft.tracker.Progress;
import io.binnacle.raft.tracker.ProgressMap;
import io.binnacle.raft.tracker.ProgressState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles current-term messages for a leader. */
record LeaderRole(Core core, Replication replication, Reads reads) {

    StepResult step(Message m) {
        switch (m.type()) {
            case PROP -> {
                return propose(m.entries());
            }
            case BEAT -> replication.heartbeatToAll(core.reads.heartbeatContext());
            case CHECK_QUORUM -> checkQuorum();
            case READ_INDEX -> reads.onRequest(m);
            case APP_RESP, HEARTBEAT_RESP, SNAP_STATUS, UNREACHABLE, TRANSFER_LEADER -> {
                Progress member = core.tracker.progressOf(m.from());
                if (member == null) {
                    core.debug(Core.hex(core.id) + " no progress available for " + Core.hex(m.from()));
                } else {
                    stepOfMember(m, member);
                }
            }
            default -> {}
        }
        return StepResult.OK;
    }

    private void stepOfMember(Message m, Progress member) {
        switch (m.type()) {
            case APP_RESP -> onAppendResponse(m, member);
            case HEARTBEAT_RESP -> onHeartbeatResponse(m, member);
            case SNAP_STATUS -> onSnapshotStatus(m, member);
            case UNREACHABLE -> onUnreachable(m, member);
            default -> onTransfer(m.from(), member);
        }
    }

    /** Handles a tick. The quorum is checked once per election timeout, which is also the time limit for a transfer. */
    void tick() {
        if (core.timer.tickLeader()) {
            if (core.options.checkQuorum()) checkQuorum();
            if (core.isLeader()) core.abortTransfer();
        }
        if (core.isLeader()) replication.heartbeatToAll(core.reads.heartbeatContext());
    }

    private void checkQuorum() {
        if (!core.tracker.isQuorumActive()) {
            core.warn(Core.hex(core.id) + " stepped down to follower since quorum is not active");
            core.becomeFollower(core.term(), NodeId.NONE);
        }
        ProgressMap members = core.tracker.progress();
        for (int at = 0; at < members.size(); at++) {
            if (members.idAt(at) != core.id) members.at(at).recentActive(false);
        }
    }

    // Proposals.

    /**
     * Appends commands from local callers. This is the hot path, so each entry is allocated once, with its final index.
     */
    StepResult proposeCommands(List<Bytes> commands) {
        if (!takesProposals()) return StepResult.PROPOSAL_DROPPED;
        Entry[] placed = new Entry[commands.size()];
        long index = core.log.lastIndex();
        for (int at = 0; at < placed.length; at++) {
            placed[at] = new Entry(EntryType.NORMAL, false, core.term(), ++index, commands.get(at));
        }
        return append(EntrySlice.of(placed));
    }

    /** Appends proposed entries, replacing membership changes that are not currently allowed with empty entries. */
    StepResult propose(EntrySlice proposed) {
        Check.that(!proposed.isEmpty(), "stepped empty MsgProp");
        if (!takesProposals()) return StepResult.PROPOSAL_DROPPED;
        Entry[] placed = new Entry[proposed.size()];
        long index = core.log.lastIndex();
        for (int at = 0; at < placed.length; at++) {
            index++;
            Entry entry = proposed.get(at);
            if (entry.changesMembership()) entry = admitted(entry, index);
            placed[at] = entry.at(core.term(), index);
        }
        return append(EntrySlice.of(placed));
    }

    /** Whether a change that adds, removes or updates a member would be accepted; false if another may be pending. */
    boolean admitsChanges() {
        return core.pendingConfIndex() <= core.log.applied()
                && !core.tracker.configuration().voters().isJoint();
    }

    private boolean takesProposals() {
        if (core.tracker.progressOf(core.id) == null) return false; // removed while leading
        if (core.transferee() == NodeId.NONE) return true;
        core.debug(Core.hex(core.id) + " [term " + core.term() + "] transfer leadership to "
                + Core.hex(core.transferee()) + " is in progress; dropping proposal");
        return false;
    }

    private StepResult append(EntrySlice placed) {
        core.appendOwn(placed);
        replication.appendToAll();
        return StepResult.OK;
    }

    private Entry admitted(Entry entry, long index) {
        MembershipChange change = MembershipChange.of(entry.type(), entry.data());
        String refusal = refusal(change.asV2());
        if (refusal != null && !core.options.disableConfChangeValidation()) {
            core.info(Core.hex(core.id) + " ignoring conf change " + change
                    + (change.toString().isEmpty() ? "" : " ") + "at config " + core.tracker.configuration() + ": "
                    + refusal);
            return new Entry(EntryType.NORMAL, true, 0, 0, null);
        }
        core.pendingConfIndex(index);
        return entry;
    }

    /** The reason a change cannot be proposed yet, or null. The active configuration may lag behind the log. */
    private @Nullable String refusal(ConfChangeV2 change) {
        if (core.pendingConfIndex() > core.log.applied()) {
            return "possible unapplied conf change at index " + core.pendingConfIndex() + " (applied to "
                    + core.log.applied() + ")";
        }
        boolean joint = core.tracker.configuration().voters().isJoint();
        boolean leaves = change.changes().isEmpty();
        if (joint && !leaves) return "must transition out of joint config first";
        if (!joint && leaves) return "not in joint state; refusing empty conf change";
        return null;
    }

    /** Leaves an auto-leave joint configuration once the change that entered it has been applied. */
    void leaveJointIfDue() {
        if (!core.isLeader() || !core.tracker.configuration().autoLeave()) return;
        if (core.log.applied() < core.pendingConfIndex()) return;
        // Null data decodes as an empty change.
        Entry leave = new Entry(EntryType.CONF_CHANGE_V2, true, 0, 0, null);
        StepResult result = propose(EntrySlice.of(leave));
        if (result == StepResult.OK) {
            core.info("initiating automatic transition out of joint configuration " + core.tracker.configuration());
        } else {
            core.debug("not initiating automatic transition out of joint configuration " + core.tracker.configuration()
                    + ": " + result.text());
        }
    }

    // Responses from members.

    private void onAppendResponse(Message m, Progress member) {
        if (!m.reject() && m.index() > core.log.lastIndex()) { // possible once a member has lost its data
            core.warn(Core.hex(core.id) + " ignores an acknowledgement of index " + m.index() + " from "
                    + Core.hex(m.from()) + ", beyond its own log [lastindex: " + core.log.lastIndex() + "]");
            return;
        }
        member.recentActive(true);
        if (m.reject()) {
            onRejectedAppend(m, member);
            return;
        }
        // A successful probe may acknowledge only the index that already matches.
        boolean news = member.acknowledged(m.index())
                || (member.match() == m.index() && member.state() == ProgressState.PROBE);
        if (!news) return;
        switch (member.state()) {
            case PROBE -> member.becomeReplicate();
            case SNAPSHOT -> {
                // Any index from which replication can resume is enough, regardless of which snapshot was last sent.
                if (member.match() + 1 >= core.log.firstIndex()) {
                    core.debug(
                            Core.hex(core.id) + " recovered from needing snapshot, resumed sending replication messages"
                                    + " to " + Core.hex(m.from()) + " [" + member + "]");
                    member.becomeProbe();
                    member.becomeReplicate();
                }
            }
            case REPLICATE -> member.inflights().freeTo(m.index());
        }
        boolean isOwn = m.from() == core.id;
        if (core.tryCommit()) {
            reads.onCommit();
            replication.appendToAll();
        } else if (!isOwn && member.canBumpCommit(core.log.committed())) {
            replication.append(m.from(), member, true); // sooner than the next heartbeat
        }
        if (!isOwn) {
            boolean sent = true; // the window may have space for several appends, up to the in-flight limit
            while (sent) sent = replication.append(m.from(), member, false);
        }
        if (m.from() == core.transferee() && member.match() == core.log.lastIndex()) {
            core.info(
                    Core.hex(core.id) + " sent MsgTimeoutNow to " + Core.hex(m.from()) + " after received MsgAppResp");
            sendTimeoutNow(m.from());
        }
    }

    /** Finds the next index to probe (thesis §3.5), skipping whole terms. The logs cannot match past the hint. */
    private void onRejectedAppend(Message m, Progress member) {
        if (core.logs(Level.DEBUG)) {
            core.debug(Core.hex(core.id) + " received MsgAppResp(rejected, hint: (index " + m.rejectHint() + ", term "
                    + m.logTerm() + ")) from " + Core.hex(m.from()) + " for index " + m.index());
        }
        // A member that denies what it has acknowledged would deny it again at once. The next heartbeat probes it.
        if (m.index() <= member.match()) return;
        long probe = m.logTerm() > 0 ? core.log.lastIndexWithTermAtMost(m.logTerm(), m.rejectHint()) : m.rejectHint();
        if (!member.refused(m.index(), probe)) return;
        core.debug(Core.hex(core.id) + " decreased progress of " + Core.hex(m.from()) + " to [" + member + "]");
        if (member.state() == ProgressState.REPLICATE) member.becomeProbe();
        replication.append(m.from(), member, true);
    }

    private void onHeartbeatResponse(Message m, Progress member) {
        member.recentActive(true);
        member.resumeAppends();
        // In REPLICATE, this probes a member whose window is full because its responses were lost.
        if (member.match() < core.log.lastIndex() || member.state() == ProgressState.PROBE) {
            replication.append(m.from(), member, true);
        }
        reads.onHeartbeatResponse(m.from(), m.context());
    }

    private void onSnapshotStatus(Message m, Progress member) {
        if (member.state() != ProgressState.SNAPSHOT) return;
        if (m.reject()) {
            member.snapshotFailed();
        } else {
            member.becomeProbe();
        }
        core.debug(Core.hex(core.id) + " snapshot " + (m.reject() ? "failed" : "succeeded")
                + ", resumed sending replication messages to " + Core.hex(m.from()) + " [" + member + "]");
        member.pauseAppends(); // until it responds, or for a heartbeat interval if the snapshot was lost
    }

    private void onUnreachable(Message m, Progress member) {
        if (member.state() == ProgressState.REPLICATE) member.becomeProbe(); // an append was probably lost
        if (core.logs(Level.DEBUG)) {
            core.debug(Core.hex(core.id) + " failed to send message to " + Core.hex(m.from())
                    + " because it is unreachable [" + member + "]");
        }
    }

    // Transfer of leadership, thesis §3.10.

    private void onTransfer(long to, Progress member) {
        String self = Core.hex(core.id);
        String other = Core.hex(to);
        if (member.isLearner()) {
            core.debug(self + " is learner. Ignored transferring leadership");
            return;
        }
        String inTerm = " [term " + core.term() + "] ";
        if (core.transferee() == to) {
            core.info(self + inTerm + "transfer leadership to " + other
                    + " is in progress, ignores request to same node " + other);
            return;
        }
        if (core.transferee() != NodeId.NONE) {
            long former = core.transferee();
            core.abortTransfer();
            core.info(self + inTerm + "abort previous transferring leadership to " + Core.hex(former));
        }
        if (to == core.id) {
            core.debug(self + " is already leader. Ignored transferring leadership to self");
            return;
        }
        core.info(self + inTerm + "starts to transfer leadership to " + other);
        core.timer.heardOfLeader(); // a transfer must finish within one election timeout
        core.transferee(to);
        if (member.match() == core.log.lastIndex()) {
            sendTimeoutNow(to);
            core.info(self + " sends MsgTimeoutNow to " + other + " immediately as " + other
                    + " already has up-to-date log");
        } else {
            replication.append(to, member, true);
        }
    }

    private void sendTimeoutNow(long to) {
        core.outbox.send(Message.bare(MessageType.TIMEOUT_NOW, to, core.id, core.term()));
    }
}
