package io.binnacle.raft.core;

import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.LogRead;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.quorum.IdSet;
import io.binnacle.raft.quorum.VoteResult;

/** Campaigns and votes, thesis §3.4, §3.6.1, and pre-votes, §9.6. */
record Elections(Core core, Replication replication) {

    /** The type of campaign. */
    enum Campaign {
        /** First checks whether the election could be won. */
        PRE_ELECTION,
        /** Increments the term. */
        ELECTION,
        /** Requested by the leader, so voters need not honour its lease. */
        TRANSFER
    }

    /** Starts an election if this member is eligible. */
    void start(Campaign campaign) {
        if (core.isLeader()) {
            core.debug(Core.hex(core.id) + " ignoring MsgHup because already leader");
            return;
        }
        if (!core.isPromotable()) {
            core.warn(Core.hex(core.id) + " is unpromotable and can not campaign");
            return;
        }
        if (hasUnappliedMembershipChange()) {
            core.warn(Core.hex(core.id) + " cannot campaign at term " + core.term()
                    + " since there are still pending configuration changes to apply");
            return;
        }
        core.info(Core.hex(core.id) + " is starting a new election at term " + core.term());
        campaign(campaign);
    }

    /**
     * With a committed but unapplied change, this member could count a majority of the wrong configuration. The changes
     * that a snapshot covers are in its configuration, even before it is installed.
     */
    private boolean hasUnappliedMembershipChange() {
        long low = Math.max(core.log.applied() + 1, core.log.firstIndex());
        long end = core.log.committed() + 1;
        while (low < end) {
            LogRead read = core.log.entries(low, end, core.messageBytesMax);
            if (!(read instanceof EntrySlice page)) return true; // unknown, so do not campaign yet
            for (int at = 0; at < page.size(); at++) {
                if (page.get(at).changesMembership()) return true;
            }
            low += page.size();
        }
        return false;
    }

    void campaign(Campaign campaign) {
        if (campaign == Campaign.PRE_ELECTION) {
            core.becomePreCandidate();
        } else {
            core.becomeCandidate();
        }
        IdSet voters = core.tracker.configuration().voters().all();
        for (int at = 0; at < voters.size(); at++) requestVote(voters.at(at), campaign);
    }

    private void requestVote(long to, Campaign campaign) {
        boolean pre = campaign == Campaign.PRE_ELECTION;
        MessageType type = pre ? MessageType.PRE_VOTE : MessageType.VOTE;
        long voteTerm = pre ? core.term() + 1 : core.term(); // a pre-vote uses the next term
        if (to == core.id) { // our own vote counts once it is durable
            core.outbox.sendAfterAppend(Message.bare(type.voteResponse(), to, core.id, voteTerm));
            return;
        }
        core.info(core.describeLast() + "] sent " + type.label() + " request to " + Core.hex(to) + " at term "
                + core.term());
        Message request = Message.voteRequest(
                type,
                to,
                core.id,
                voteTerm,
                core.log.lastTerm(),
                core.log.lastIndex(),
                campaign == Campaign.TRANSFER ? Message.CAMPAIGN_TRANSFER : null);
        if (pre && core.options.swiftElections()) {
            core.outbox.sendAfterAppend(request); // yielding relies on requests and responses keeping their order
        } else {
            core.outbox.send(request);
        }
    }

    /** Responds to a vote request for this term, or a pre-vote request for any term. */
    void onVoteRequest(Message m) {
        boolean pre = m.type() == MessageType.PRE_VOTE;
        boolean mayVote = core.votedFor() == m.from()
                || (core.votedFor() == NodeId.NONE && core.leader() == NodeId.NONE)
                || (pre && m.term() > core.term());
        if (mayVote && core.log.isUpToDate(m.logTerm(), m.index())) {
            core.info(describe(m, " cast ", " for "));
            // Use the request's term, since a pre-candidate would ignore a response with a lower one.
            core.outbox.sendAfterAppend(Message.bare(m.type().voteResponse(), m.from(), core.id, m.term()));
            if (!pre) {
                core.voteFor(m.from());
            } else if (core.options.swiftElections()) {
                yieldTo(m);
            }
        } else {
            refuse(m);
            if (pre && core.options.swiftElections()) askAgain(m);
        }
    }

    /** A rival with a shorter log cannot win here, and may have ignored our request while it trusted the old leader. */
    private void askAgain(Message m) {
        if (core.role() == Role.PRE_CANDIDATE && !core.log.isUpToDate(m.logTerm(), m.index())) {
            requestVote(m.from(), Campaign.PRE_ELECTION);
        }
    }

    /** Two simultaneous pre-candidates could both win the pre-vote, so the one with the lower ID backs off. */
    private void yieldTo(Message m) {
        if (core.role() != Role.PRE_CANDIDATE || Long.compareUnsigned(core.id, m.from()) > 0) return;
        core.info(Core.hex(core.id) + " abandons its pre-vote in favor of " + Core.hex(m.from()));
        core.becomeFollower(core.term(), NodeId.NONE);
    }

    /**
     * Rejects a vote request with our own term, so that a stale candidate learns it. A removed member adds its commit
     * index. It cannot lead again, and the candidate may need its vote until it learns that the removal is committed.
     */
    void refuse(Message m) {
        core.info(describe(m, " rejected ", " from "));
        long commit = core.tracker.progressOf(core.id) == null ? core.log.committed() : 0;
        core.outbox.sendAfterAppend(Message.refusal(
                m.type().voteResponse(), m.from(), core.id, core.term(), core.log.termOrZero(commit), commit));
    }

    /**
     * Takes the commit index from a rejected vote of any term, if our log has that entry: both logs then agree up to
     * it, thesis §3.5. The campaign ends, since the entries may change the configuration.
     */
    void learnCommit(Message m) {
        boolean campaigns = core.role() == Role.CANDIDATE || core.role() == Role.PRE_CANDIDATE;
        if (!campaigns || !core.log.tryCommit(m.logTerm(), m.commit())) return;
        core.info(Core.hex(core.id) + " learned commit index " + m.commit() + " from " + Core.hex(m.from()));
        core.becomeFollower(core.term(), NodeId.NONE);
    }

    /** Logs that a vote request was ignored because the leader is still alive. */
    void ignore(Message m) {
        core.info(describe(m, " ignored ", " from ") + ": lease is not expired (remaining ticks: "
                + core.timer.leaseTicksLeft() + ")");
    }

    private String describe(Message m, String did, String whom) {
        return core.describeLast() + ", vote: " + Core.hex(core.votedFor()) + "]" + did
                + m.type().label() + whom + Core.hex(m.from()) + " [logterm: " + m.logTerm() + ", index: " + m.index()
                + "] at term " + core.term();
    }

    void onVoteResponse(Message m) {
        String kind = m.type().label();
        core.info(Core.hex(core.id) + " received " + kind + (m.reject() ? " rejection" : "") + " from "
                + Core.hex(m.from()) + " at term " + core.term());
        core.tracker.recordVote(m.from(), !m.reject());
        VoteResult result = core.tracker.result();
        core.info(Core.hex(core.id) + " has received " + core.tracker.votes(true) + " " + kind + " votes and "
                + core.tracker.votes(false) + " vote rejections");
        switch (result) {
            case WON -> {
                if (m.type() == MessageType.PRE_VOTE_RESP) {
                    campaign(Campaign.ELECTION);
                } else {
                    core.becomeLeader();
                    replication.appendToAll();
                }
            }
            case LOST -> core.becomeFollower(core.term(), NodeId.NONE);
            case PENDING -> {}
        }
    }
}
