package io.binnacle.raft;

/**
 * A node's settings, excluding its ports.
 *
 * @param id the member ID; must not be one of the values reserved in {@link NodeId}
 * @param applied the last index the state machine applied, or 0 if unknown, to start after the snapshot
 * @param electionTicks the minimum number of ticks without a leader before a follower campaigns. The actual timeout is
 *     randomized each time, up to twice this value, or 1.5 times with {@link RaftOptions#swiftElections}
 */
public record RaftConfig(long id, long applied, int electionTicks, RaftLimits limits, RaftOptions options) {

    public RaftConfig {
        if (id == NodeId.NONE || NodeId.isLocalAgent(id)) throw new IllegalArgumentException("reserved id " + id);
        if (electionTicks <= 1) {
            throw new IllegalArgumentException("election tick must be greater than heartbeat tick");
        }
    }
}
