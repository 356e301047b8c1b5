package io.binnacle.raft.core;

import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.Role;
import io.binnacle.raft.StepResult;

/** Handles current-term messages for a candidate or pre-candidate. */
record CandidateRole(Core core, Elections elections, FollowerRole follower) {

    StepResult step(Message m) {
        switch (m.type()) {
            case PROP -> {
                core.info(Core.hex(core.id) + " no leader at term " + core.term() + "; dropping proposal");
                return StepResult.PROPOSAL_DROPPED;
            }
            case APP, HEARTBEAT, SNAP -> { // the term has a leader, thesis §3.4
                core.becomeFollower(m.term(), m.from());
                return follower.onLeader(m);
            }
            case VOTE_RESP, PRE_VOTE_RESP -> {
                MessageType mine =
                        core.role() == Role.PRE_CANDIDATE ? MessageType.PRE_VOTE_RESP : MessageType.VOTE_RESP;
                if (m.type() == mine) elections.onVoteResponse(m); // otherwise stale
            }
            case TIMEOUT_NOW ->
                core.debug(Core.hex(core.id) + " [term " + core.term() + " state "
                        + core.role().label() + "] ignored MsgTimeoutNow from " + Core.hex(m.from()));
            default -> {}
        }
        return StepResult.OK;
    }
}
