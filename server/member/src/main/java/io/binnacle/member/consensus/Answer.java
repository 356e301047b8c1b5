package io.binnacle.member.consensus;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;

/** What an entry came to, for whom it is. */
record Answer(Proposal proposal, RaftRequest.Kind kind, Outcome outcome) {

    /** The same, refused. */
    Answer with(Refusal why) {
        return new Answer(proposal, kind, new Outcome.Refused(why));
    }

    void tell() {
        proposal.completion().complete(outcome);
    }
}
