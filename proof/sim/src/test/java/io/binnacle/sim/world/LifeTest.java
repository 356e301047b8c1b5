package io.binnacle.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.member.setup.MemberSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LifeTest {

    /** Kills the host of a process that died, as the fault injector does. */
    private static final class Deaths implements LifeWatcher {
        final List<Throwable> reasons = new ArrayList<>();

        @Override
        public void died(Life life, Throwable why) {
            reasons.add(why);
            life.host().kill(true);
        }

        @Override
        public void notStarted(Host host, Exception why) {
            throw new AssertionError(why);
        }
    }

    @Test
    void aProcessEndsWithItsMachinesPowerWhoeverUsedTheDiskThen() throws Exception {
        World world = new World(1, null);
        Deaths deaths = new Deaths();
        Host host = new Host(world, 1, new PeerNet(world, deaths), deaths);
        host.start(setup());
        world.runUntil(TimeUnit.SECONDS.toNanos(3));
        Life life = Objects.requireNonNull(host.life());
        assertThat(life.member().health().isReady()).isTrue();

        host.disk().faults(operation -> operation.kind().mutates() ? new DiskFault.PowerLoss() : null);
        life.step(null, () -> {
            // like the receipt of a snapshot, which takes a failed write for a failed transfer
            assertThatIOException().isThrownBy(() -> host.disk().createDirectories(Life.DATA.resolve("new")));
            return 1;
        });

        assertThat(deaths.reasons).singleElement().isInstanceOf(PowerLost.class);
        assertThat(life.ended()).isTrue();
    }

    private static MemberSetup setup() {
        List<String> peers = List.of("http://10.0.0.1:2380");
        return new MemberSetup(
                new MemberSetup.Attributes("m1", List.of("http://10.0.0.1:2379")),
                new MemberSetup.Cluster(peers, Map.of("m1", peers), "sim", false, 1, false),
                new MemberSetup.Timing(TimeUnit.MILLISECONDS.toNanos(100), true, 10, true, TimeUnit.SECONDS.toNanos(7)),
                new MemberSetup.Log(Life.DATA.resolve("member/wal"), 10_000, 2, 5, 2, 256L << 20),
                new MemberSetup.Storage(Life.DATA, -1, 50, 1_000_000));
    }
}
