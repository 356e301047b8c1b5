package io.binnacle.raft;

/**
 * Configurable behaviour.
 *
 * @param asyncStorageWrites storage work is requested and acknowledged through messages rather than {@code advance()}
 * @param checkQuorum a leader steps down after an election timeout without contact from a quorum, and members with an
 *     active leader ignore candidates
 * @param preVote candidates run a pre-vote before incrementing the term, thesis §9.6
 * @param swiftElections when two members request pre-votes at the same time, the one with the lower ID backs off,
 *     and one that refuses a shorter log repeats its own request. Either saves another election timeout without a
 *     leader. Since collisions are then harmless, members wait at most 1.5 election timeouts for a leader instead of
 *     two. A candidate's timeout begins once its own vote is durable. etcd's library does none of this
 * @param readOnly how read indexes are confirmed
 * @param disableConfChangeValidation leaders accept every membership change into the log
 * @param stepDownOnRemoval a leader that applies its own removal or demotion becomes a follower
 */
public record RaftOptions(
        boolean asyncStorageWrites,
        boolean checkQuorum,
        boolean preVote,
        boolean swiftElections,
        ReadOnlyOption readOnly,
        boolean disableConfChangeValidation,
        boolean stepDownOnRemoval) {

    public RaftOptions {
        if (readOnly == ReadOnlyOption.LEASE_BASED && !checkQuorum) {
            throw new IllegalArgumentException("lease-based reads require check-quorum");
        }
    }

    /** etcd's settings, plus this project's asynchronous storage writes and faster elections. */
    public static RaftOptions production(boolean preVote) {
        return new RaftOptions(true, true, preVote, true, ReadOnlyOption.SAFE, false, false);
    }
}
