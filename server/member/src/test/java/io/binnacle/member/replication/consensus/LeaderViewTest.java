package io.binnacle.member.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.Clock;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import org.junit.jupiter.api.Test;

class LeaderViewTest {

    private static final long ELECTION_NANOS = 1_000;

    /** Lets the core act while a reader asks for the time. */
    private static final class SlowClock implements Clock {
        long nanos;
        Runnable meanwhile = () -> {};

        @Override
        public long nanoTime() {
            meanwhile.run();
            return nanos;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    }

    @Test
    void aSlowReaderDoesNotMissTheLeaderOfATransferThatEndedInTime() {
        SlowClock clock = new SlowClock();
        LeaderView view = new LeaderView(1, clock, ELECTION_NANOS);
        view.publish(new Leadership(2, false, 2, false), 3, false);
        view.heard(Message.bare(MessageType.TIMEOUT_NOW, 1, 2, 2));
        view.publish(new Leadership(0, false, 3, false), 3, false);
        clock.meanwhile = () -> {
            view.publish(new Leadership(1, true, 3, false), 3, false);
            clock.nanos = ELECTION_NANOS;
        };

        assertThat(view.missesLeader()).isFalse();

        clock.meanwhile = () -> {};
        view.publish(new Leadership(0, false, 4, false), 3, false);
        assertThat(view.missesLeader()).isTrue();
    }
}
