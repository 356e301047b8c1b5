package io.binnacle.etcd;

import io.binnacle.base.Parallelism;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemClock;
import io.binnacle.member.safety.guard.AmnesiaGuard;
import io.binnacle.rpc.HttpClient;
import io.binnacle.rpc.netty.RpcLoops;
import java.util.function.Consumer;

/**
 * What a member runs on. Asked only while the member is assembled, so a machine that injects no faults costs nothing
 * afterwards.
 */
public interface Machine {

    /** The real machine, for a member inside another program. */
    Machine REAL = new Machine() {};

    /** The real machine, for a member that is a process of its own. */
    Machine SERVER = new Machine() {
        @Override
        public long formerPeersNanos() {
            return AmnesiaGuard.LISTEN_NANOS;
        }
    };

    /** How long a new lone member listens for peers that it has forgotten. */
    default long formerPeersNanos() {
        return 0;
    }

    default Clock clock() {
        return new SystemClock();
    }

    /** The disk to use, given the real one. */
    default Disk disk(Disk real) {
        return real;
    }

    /** Starts the event loops, which the member closes. */
    default RpcLoops loops(Consumer<Throwable> failures) {
        return RpcLoops.start(Parallelism.PROCESS.half(), "client", failures);
    }

    /** What a thread runs, given its agent. */
    default Agent agent(Agent real) {
        return real;
    }

    /** The client for all requests to other members, given the real one. */
    default HttpClient peers(HttpClient real) {
        return real;
    }
}
