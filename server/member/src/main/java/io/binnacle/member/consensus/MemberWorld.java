package io.binnacle.member.consensus;

import io.binnacle.backend.BackendConfig;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.io.Offload;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.Waker;
import io.binnacle.raft.RaftLogger;
import io.binnacle.wal.WalConfig;
import java.util.random.RandomGenerator;

/**
 * The world that a member lives in: the real one, or a simulator's.
 *
 * @param random draws election timeouts
 * @param coreWaker wakes the thread of the core agents
 * @param backend how the database runs
 * @param log how the log is written
 * @param offload runs what reads a whole received database
 * @param readAhead how the keys of a large database are read at a start and of a received one
 * @param transports makes what carries messages to the other members
 * @param remote asks a cluster that is to be joined
 * @param limits bounds that only heavy loads reach
 * @param meanwhile runs on the core thread in the middle of a large entry, before others take their turns there: time
 *     passes in a simulator
 */
public record MemberWorld(
        Disk disk,
        Clock clock,
        RandomGenerator random,
        RaftLogger raftLogger,
        Waker coreWaker,
        BackendConfig backend,
        WalConfig log,
        Offload offload,
        ReadAhead readAhead,
        TransportFactory transports,
        RemoteCluster remote,
        MemberLimits limits,
        Runnable meanwhile) {

    /** With the limits of production. */
    public MemberWorld(
            Disk disk,
            Clock clock,
            RandomGenerator random,
            RaftLogger raftLogger,
            Waker coreWaker,
            BackendConfig backend,
            WalConfig log,
            Offload offload,
            ReadAhead readAhead,
            TransportFactory transports,
            RemoteCluster remote) {
        this(
                disk,
                clock,
                random,
                raftLogger,
                coreWaker,
                backend,
                log,
                offload,
                readAhead,
                transports,
                remote,
                MemberLimits.DEFAULT,
                () -> {});
    }
}
