package io.binnacle.sim;

import io.binnacle.raft.Message;
import io.binnacle.sim.check.Loyalty;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.LifeWatcher;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Found by seed 50034: time that a member spends paused must not count as silence from its leader. */
class PausedFollowerTest {

    private static final long MILLI = 1_000_000;

    /** Three members subject only to the loyalty check, which throws on a violation. */
    private static final class Trio implements LifeWatcher {
        final World world;
        final Loyalty loyalty = new Loyalty();
        final Setups setups;
        final List<Host> hosts = new ArrayList<>();

        Trio(long seed) throws Exception {
            world = new World(seed, null);
            setups = new Setups(world.stream("setups"), 3, false);
            PeerNet net = new PeerNet(world, this);
            for (int number = 1; number <= 3; number++) hosts.add(new Host(world, number, net, this));
            hosts.forEach(this::start);
        }

        void start(Host host) {
            host.start(setups.of(host.number()));
        }

        Host leader() {
            for (Host host : hosts) {
                if (Objects.requireNonNull(host.life())
                        .member()
                        .raft()
                        .leadership()
                        .local()) {
                    return host;
                }
            }
            throw new AssertionError("nobody leads");
        }

        @Override
        public void sent(Life life, Message message) {
            loyalty.sent(life, message, world.now());
        }

        @Override
        public void received(Life life, Message message) {
            loyalty.received(life, message, world.now());
        }

        @Override
        public void notStarted(Host host, Exception why) {
            throw new AssertionError(why);
        }

        @Override
        public void died(Life life, Throwable why) {
            throw new AssertionError(why);
        }
    }

    @Test
    void aMemberThatWasAwayStaysLoyalToTheLeaderItHearsOfOnceItIsBack() throws Exception {
        for (long seed = 1; seed <= 25; seed++) {
            Trio trio = new Trio(seed);
            trio.world.runUntil(12_000 * MILLI);
            Host leader = trio.leader();
            Host away = trio.hosts.get(leader.number() % 3);
            away.pause(3_000 * MILLI);
            trio.world.runUntil(14_980 * MILLI);
            leader.kill(false);
            trio.world.runUntil(15_000 * MILLI);
            trio.start(leader); // soon requests votes, since others contact it
            trio.world.runUntil(17_000 * MILLI);
        }
    }
}
