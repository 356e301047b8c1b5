package io.binnacle.member.replication.snapshots;

import io.binnacle.member.state.commands.Membership;
import io.binnacle.raft.Snapshot;

/** The state machine's position between two entries. */
public record AppliedPosition(long index, long term, Membership.State members) {

    /** The snapshot of the state at this position, for the log or for a peer. */
    public Snapshot snapshot() {
        return new Snapshot(StartState.confStateOf(members), index, term, StartState.document(members));
    }
}
