package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import java.util.concurrent.TimeUnit;

/**
 * The timing of heartbeats, elections and peer streams.
 *
 * @param raftReadNanos idle timeout of a peer stream, at least 5 s
 * @param raftWriteNanos timeout of a write to a peer, at least 5 s
 */
public record RaftFlags(
        long heartbeatMillis,
        boolean initialElectionTickAdvance,
        long electionMillis,
        boolean preVote,
        long raftReadNanos,
        long raftWriteNanos) {

    private static final long RAFT_TIMEOUT_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

    static RaftFlags of(Flags flags) throws ConfigError {
        long heartbeat = flags.number("heartbeat-interval", 100);
        long election = flags.number("election-timeout", 1000);
        checkTimes(heartbeat, election);
        return new RaftFlags(
                heartbeat,
                flags.bool("initial-election-tick-advance", true),
                election,
                flags.bool("pre-vote", true),
                Math.max(RAFT_TIMEOUT_NANOS_MIN, flags.number("raft-read-timeout", RAFT_TIMEOUT_NANOS_MIN)),
                Math.max(RAFT_TIMEOUT_NANOS_MIN, flags.number("raft-write-timeout", RAFT_TIMEOUT_NANOS_MIN)));
    }

    /** The election timeout, in heartbeat ticks. */
    public int electionTicks() {
        return (int) (electionMillis / heartbeatMillis);
    }

    /** The request timeout: 5 s plus two election timeouts. */
    public long requestTimeoutNanos() {
        return TimeUnit.SECONDS.toNanos(5) + 2 * TimeUnit.MILLISECONDS.toNanos(electionMillis);
    }

    private static void checkTimes(long heartbeat, long election) throws ConfigError {
        if (heartbeat == 0) throw new ConfigError("--heartbeat-interval must be >0 (set to 0ms)");
        if (election == 0) throw new ConfigError("--election-timeout must be >0 (set to 0ms)");
        if (election / 5 < heartbeat) {
            throw new ConfigError("--election-timeout[" + election + "ms] should be at least as 5 times as "
                    + "--heartbeat-interval[" + heartbeat + "ms]");
        }
        if (election > 50_000) {
            throw new ConfigError(
                    "--election-timeout[" + election + "ms] is too long, and should be set less than 50000ms");
        }
    }
}
