package io.binnacle.member.replication.consensus;

import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.raft.core.RaftNode;

/** Lets the simulator's tests reach the parts of a member that only its own package can see. */
public final class ConsensusProbe {

    private ConsensusProbe() {}

    /** The Raft state machine. Call {@link MemberAgents#wakeCore} after changing it. */
    public static RaftNode raft(LocalMember member) {
        return member.consensus().raft();
    }

    /** The size of the log entries that the member holds in memory. */
    public static long logBytesInMemory(LocalMember member) {
        return member.consensus().kept().bytesInMemory();
    }
}
