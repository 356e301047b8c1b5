package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.sim.world.Host;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A power cut can keep the entries of a write to the log, and lose the commit index behind them. */
class TornCommitTest {

    private static final int POWER_CUTS_MAX = 300;

    private final Script script = new Script(1, 3, 10_000);

    @Test
    void aFounderThatKeepsTwoAdditionsWithoutTheirCommitIsNotElectedByTwoOfFive() throws Exception {
        script.core.settle();
        Host leader = script.leader();
        Host torn = script.others(leader).getFirst();
        Host voter = script.others(leader).getLast();
        script.run(SECOND);
        growToFiveWithout(torn);
        script.isolate(voter, true);
        script.put(leader, "filler", "x".repeat(1000)); // puts the hard state into a later sector
        tearCatchingUp(torn, raft(voter).lastIndex());

        script.put(leader, "lock", "three of five");
        script.run(3 * SECOND);
        CoreCalls.Write minority = script.core.put(voter, "lock", "two of five");
        script.cut(voter, torn, false);
        script.until("the write has an answer", minority::done);

        assertThat(raft(torn).term())
                .as("the term of the torn member")
                .isEqualTo(raft(leader).term());
        assertThat(minority.succeeded()).isFalse();
        script.net.heal();
        script.converged();
        assertThat(script.api.value(torn, "lock")).isEqualTo("three of five");
    }

    private void growToFiveWithout(Host absent) {
        Host leader = script.leader();
        script.isolate(absent, true);
        for (int number = 4; number <= 5; number++) {
            script.core.change(leader, ConfChangeType.ADD_LEARNER_NODE, number, CoreCalls.learner(number, number));
            Host joined = script.join();
            script.isolate(absent, true);
            script.awaitReady(joined);
            script.core.awaitMatch(number);
            script.core.change(leader, ConfChangeType.ADD_NODE, number, CoreCalls.promotion(number));
        }
        script.run(SECOND);
    }

    /** Cuts the power as a host catches up, and restarts it, cut off, with entries up to an index but no new commit. */
    private void tearCatchingUp(Host host, long index) {
        Host leader = script.leader();
        DiskFaults.failSyncs(host, DiskFaults.LOG, new DiskFault.PowerLoss());
        script.cut(leader, host, false);
        script.end(host);
        script.isolate(host, true);
        SimDisk unsynced = host.image();
        for (int cut = 0; cut < POWER_CUTS_MAX; cut++) { // each keeps other sectors
            host.kill(false);
            host.replaceDisk(unsynced.fork(new SplittableRandom(cut)));
            script.restart(host, true);
            if (raft(host).lastIndex() >= index
                    && raft(host).committed() < raft(leader).committed()) return;
        }
        throw new AssertionError("no power cut has torn the write");
    }

    private RaftNode raft(Host host) {
        return script.core.raft(host);
    }
}
