package io.binnacle.member.replication.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StandbyGateTest {
    private final SimTime time = new SimTime();
    private boolean standby = true;
    private final StandbyGate gate = new StandbyGate(new SimClock(time, 0), () -> standby);

    private boolean passes(MessageType type, long to) {
        return gate.passes(Message.bare(type, to, 9, 1));
    }

    @Test
    void aStandbySpeaksOnlyToTheLeaderThatItHearsAndToCandidates() {
        gate.hears(1);
        assertThat(gate.isOpen()).isTrue();
        assertThat(passes(MessageType.APP_RESP, 1)).isTrue();
        assertThat(passes(MessageType.APP_RESP, 2)).isFalse();

        gate.hears(NodeId.NONE);
        assertThat(gate.isOpen()).isFalse();
        assertThat(passes(MessageType.APP_RESP, 1)).isFalse();
        assertThat(passes(MessageType.PRE_VOTE_RESP, 2)).isTrue();
        assertThat(passes(MessageType.VOTE_RESP, 2)).isTrue();
    }

    @Test
    void restsDoubleUpToTenMinutesAndStartOverOnceADatabaseIsStored() {
        gate.hears(1);
        for (long seconds : new long[] {30, 60, 120, 240, 480, 600, 600}) restsFor(seconds);
        assertThat(gate.failure()).isEqualTo("full");
        gate.recovered();
        assertThat(gate.failure()).isEmpty();
        restsFor(30);
    }

    private void restsFor(long seconds) {
        gate.databaseFailed("full");
        time.advance(TimeUnit.SECONDS.toNanos(seconds) - 1);
        assertThat(passes(MessageType.HEARTBEAT_RESP, 1)).isFalse();
        assertThat(gate.isOpen()).isFalse();
        time.advance(1);
        assertThat(passes(MessageType.HEARTBEAT_RESP, 1)).isTrue();
    }

    @Test
    void aPromotionOpensTheGate() {
        gate.databaseFailed("full");
        standby = false;
        assertThat(gate.isOpen()).isTrue();
        assertThat(gate.isResting()).isFalse();
        assertThat(passes(MessageType.APP_RESP, 1)).isTrue();
    }
}
