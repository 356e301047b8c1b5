package io.binnacle.member.replication.world;

import io.binnacle.backend.BackendConfig;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.io.Offload;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.transport.RemoteCluster;
import io.binnacle.member.replication.transport.TransportFactory;
import io.binnacle.raft.RaftLogger;
import io.binnacle.wal.WalConfig;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * A member's environment, real or simulated.
 *
 * @param random randomizes election timeouts
 * @param wakers the waker of each thread; it may be used before the thread exists
 * @param backend database configuration
 * @param log WAL configuration
 * @param offload runs full scans of a received database
 * @param readAhead read-ahead for loading the keys of a large database at startup, or of a received one
 * @param transports creates the transport to other members
 * @param remote queries the cluster being joined
 * @param limits limits reached only under heavy load
 */
public record MemberWorld(
        Disk disk,
        Clock clock,
        RandomGenerator random,
        RaftLogger raftLogger,
        Function<MemberThread, Waker> wakers,
        BackendConfig backend,
        WalConfig log,
        Offload offload,
        ReadAhead readAhead,
        TransportFactory transports,
        RemoteCluster remote,
        MemberLimits limits) {

    /** Wakes the core thread. */
    public Waker coreWaker() {
        return wakers.apply(MemberThread.CORE);
    }
}
