package io.binnacle.jsonapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.Intake;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.Metadata;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When a large body is read, and when it waits in its client. */
class PacedBodyTest {
    private static final int ROOM_BYTES = 2_000_000;
    private static final int LARGE_BYTES = 1_000_000;

    private final ManualLoop loop = new ManualLoop();
    private final Intake intake = new Intake(ROOM_BYTES);

    PacedBodyTest() {
        loop.hasRoom = false;
    }

    private final class Sender {
        private final FakeExchange exchange;
        private final PacedBody body;
        private final int length;
        private int sentBytes;
        private boolean handled;

        Sender(int length) {
            this.length = length;
            exchange = new FakeExchange("POST", "/", Metadata.of("Content-Length", Integer.toString(length)));
            exchange.loop = loop;
            body = new PacedBody(exchange, intake, ROOM_BYTES);
        }

        /** Sends nothing while it is paused. */
        void send(int bytes) {
            if (exchange.paused || sentBytes == length) return;
            int chunk = Math.min(bytes, length - sentBytes);
            sentBytes += chunk;
            body.arrived(chunk, sentBytes);
            if (sentBytes == length) body.complete(() -> handled = true);
        }

        /** Sends as much as it may, in chunks that double as the transport's reads do. */
        void hurry() {
            while (!exchange.paused && sentBytes < length) send(Math.max(4000, sentBytes));
        }
    }

    private List<Sender> senders(int count, int length) {
        return Stream.generate(() -> new Sender(length)).limit(count).toList();
    }

    private void trickle(List<Sender> senders, int quarterSeconds) {
        for (int round = 0; round < quarterSeconds; round++) {
            for (Sender each : senders) each.send(5000);
            loop.pass(250);
        }
    }

    @Test
    void aBurstHoldsLittleWhileItWaitsAndIsServedThoughTheBuffersAreFull() {
        List<Sender> burst = senders(400, 100_000);
        intake.hold(ROOM_BYTES);
        burst.forEach(Sender::hurry);
        assertThat(burst).allMatch(each -> each.exchange.paused);
        assertThat(burst.stream().mapToInt(each -> each.sentBytes).sum()).isLessThan(ROOM_BYTES + 400 * 4000);

        intake.release(ROOM_BYTES);
        burst.forEach(Sender::hurry);
        assertThat(burst).allMatch(each -> each.handled);
        assertThat(intake.isOpen()).isTrue();
    }

    @Test
    void slowSendersThatWaitHoldOnlyWhatTheyHaveSentAndKeepNoFastOneOut() {
        List<Sender> slow = senders(60, LARGE_BYTES);
        trickle(slow, 3);
        assertThat(slow).filteredOn(each -> each.exchange.paused).hasSize(59);
        assertThat(slow).allMatch(each -> each.exchange.heldBytes == 0 && each.sentBytes == 15_000);

        Sender fast = new Sender(LARGE_BYTES);
        fast.hurry();
        assertThat(fast.handled).isTrue();
    }

    @Test
    void aFastSenderWithOnePauseDoesNotWaitForSlowOnes() {
        trickle(senders(1, LARGE_BYTES), 3);
        Sender fast = new Sender(LARGE_BYTES);
        fast.send(14_000);
        loop.pass(300);
        fast.hurry();
        assertThat(fast.handled).isTrue();
    }

    @Test
    void aSenderThatSeemedSlowGetsOneMoreTryAmongTheFastOnes() {
        List<Sender> slow = senders(1, LARGE_BYTES);
        trickle(slow, 3);
        Sender fast = new Sender(LARGE_BYTES);
        trickle(List.of(slow.getFirst(), fast), 3);
        assertThat(fast.exchange.paused).isTrue();

        trickle(slow, 3);
        fast.hurry();
        assertThat(fast.handled).isTrue();
    }

    @Test
    void aSenderWhoseTurnHasLapsedWaitsForAnother() {
        Sender sender = new Sender(LARGE_BYTES);
        sender.send(100_000);
        loop.pass(4000);
        intake.hold(ROOM_BYTES);
        sender.hurry();
        assertThat(sender.sentBytes).isEqualTo(200_000);

        intake.release(ROOM_BYTES);
        sender.hurry();
        assertThat(sender.handled).isTrue();
    }

    @Test
    void slowSendersThatHaveNoRoomToWaitInKeepTheirTurns() {
        List<Sender> slow = senders(30, LARGE_BYTES);
        for (int round = 0; round < 40; round++) {
            for (Sender each : slow) each.send(each.sentBytes == 0 ? 50_000 : 20_000);
            loop.pass(250);
        }
        assertThat(slow).filteredOn(each -> !each.exchange.paused).hasSize(3);
        assertThat(intake.isOpen()).isFalse();
    }
}
