package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.setup.MemberLimits;
import io.binnacle.mvcc.StoreLimits;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower that has keys receives a snapshot. */
class IndexRoomTest {

    private final Script script = Script.strict(Seed.value());

    @ParameterizedTest
    @CsvSource({"100, true", "1000000, false"})
    void aFollowerReopensOnTheSnapshotOnlyIfTwoIndexesDoNotFit(long indexBytes, boolean reopens) throws Exception {
        MemberLimits limits = new MemberLimits(StoreLimits.DEFAULT, 256, 1 << 20, 1 << 20, 5000, 1 << 30, indexBytes);
        script.keepLog(50, 20, 40_000);
        script.found(3, host -> host.bounds(Bounds.WIDE.with(limits)));
        Host leader = script.leader();
        Host away = script.others(leader).getFirst();
        script.core.putAll(leader, 10, "before");
        script.core.settle();
        away.stop();
        for (int batch = 0; batch < 30; batch++) script.core.putAll(leader, 10, "-".repeat(198));

        script.start(away);
        Life started = away.life();
        script.until("it has caught up", () -> away.isUp() && script.core.applied(away) >= script.core.applied(leader));
        script.core.settle();

        assertThat(away.life() != started).as("opened again").isEqualTo(reopens);
        assertThat(script.net.snapshots()).isEqualTo(1);
        assertThat(script.core.hash(away)).isEqualTo(script.core.hash(leader));
    }
}
