package io.binnacle.rpc.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.rpc.ManualLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Who is closed, and what a call counts with. Each direction has 3 MB in its common part, and a reserve of 1 MB.
 * Clients that have stopped may hold 4 MB beside that.
 */
class BuffersTest {

    private final Buffers buffers = new Buffers(8_000_000);
    private final Buffers.Ticker ticker = buffers.new Ticker();
    private final ManualLoop loop = new ManualLoop();

    private Buffers.Account open() {
        return ticker.open(() -> {});
    }

    private ResponseBuffer respond(Buffers.Account account, int bytes) {
        ResponseBuffer response = new ResponseBuffer(account);
        if (response.admits(bytes, loop, () -> {})) response.queue(bytes);
        return response;
    }

    private Buffers.Account unread(int bytes) {
        return respond(open(), bytes).account;
    }

    private void outwait() {
        for (int tick = 0; tick <= Buffers.STOP_TICKS; tick++) ticker.tick();
    }

    @Test
    void clientsThatHaveStoppedKeepNobodyWaitingAndOnlyThoseAreClosedThatTheOverdraftCannotTake() {
        List<Buffers.Account> stopped = new ArrayList<>(List.of(unread(900_000), unread(1_100_000), unread(1_000_000)));
        outwait();
        stopped.add(unread(800_000));
        stopped.add(unread(700_000));
        outwait();
        assertThat(buffers.usedBytes()).isEqualTo(4_500_000);
        assertThat(stopped).noneMatch(Buffers.Account::isClosing);

        unread(2_000_000);
        unread(2_000_000);
        ticker.tick();
        assertThat(stopped).extracting(Buffers.Account::isClosing).containsExactly(false, true, false, false, false);
    }

    @Test
    void aClientThatWaitsForItsOwnBacklogClosesNeitherItselfNorASmallerOne() {
        Buffers.Account paused = unread(300_000);
        Buffers.Account greedy = open();
        respond(greedy, 4_500_000);
        respond(greedy, 2_000_000);
        outwait();
        assertThat(buffers.responses.poorestBytes()).as("somebody waits").isLessThan(Long.MAX_VALUE);
        assertThat(List.of(paused, greedy)).noneMatch(Buffers.Account::isClosing);
    }

    @Test
    void aClientThatTakesOneByteInEachPeriodIsNotClosed() {
        ResponseBuffer slow = respond(open(), 6_000_000);
        unread(2_000_000);
        for (int tick = 1; tick < 100; tick++) {
            if (tick % Buffers.STOP_TICKS == 0) slow.queue(-1);
            ticker.tick();
        }
        assertThat(slow.account.isClosing()).isFalse();
    }

    @Test
    void aClientHasNotStoppedWhileItsResponseIsStillBeingPrepared() {
        ResponseBuffer preparing = new ResponseBuffer(open());
        preparing.admits(6_000_000, loop, () -> {});
        preparing.produce(9_000_000, 5_500_000);
        unread(2_000_000);
        outwait();
        assertThat(buffers.responses.poorestBytes()).as("somebody waits").isLessThan(Long.MAX_VALUE);
        assertThat(preparing.account.isClosing()).isFalse();
    }

    @Test
    void aPausedStreamHasStoppedWhateverItsClientDoesOnOthers() {
        Buffers.Account busy = unread(6_000_000);
        unread(2_000_000);
        for (int tick = 0; tick <= Buffers.STOP_TICKS; tick++) {
            ticker.tick();
            RequestBuffer request = new RequestBuffer(busy);
            request.reserve(5000, loop, () -> {});
            busy.received();
            request.cancel();
            respond(busy, 5000).queue(-5000);
        }
        assertThat(busy.isClosing()).isTrue();
    }

    @Test
    void inputThatTheServiceLeavesUnreadIsNotAwaitedFromTheClient() {
        RequestBuffer renewals = new RequestBuffer(open());
        renewals.unread(true);
        renewals.hold(20_000);
        RequestBuffer put = new RequestBuffer(renewals.account);
        put.reserve(2_000_000, loop, () -> {});
        put.serve(6_000_000);
        assertThat(new RequestBuffer(open()).reserve(2_000_000, loop, () -> {})).isFalse();
        outwait();
        assertThat(put.account.isClosing()).isFalse();
    }

    @Test
    void theTicksOfAnotherLoopAreNoSilenceOfAClient() {
        Buffers.Account onAPausedLoop = buffers.new Ticker().open(() -> {});
        respond(onAPausedLoop, 6_000_000);
        unread(2_000_000);
        outwait();
        assertThat(onAPausedLoop.isClosing()).isFalse();
    }

    @Test
    void aSilentSenderIsClosedButNotWhileItIsNotReadNorOneThatWaits() {
        RequestBuffer request = new RequestBuffer(open());
        request.reserve(6_000_000, loop, () -> {});
        RequestBuffer waiting = new RequestBuffer(open());
        waiting.reserve(2_000_000, loop, () -> {});
        waiting.hold(60_000);
        request.account.listens(false);
        outwait();
        assertThat(request.account.isClosing()).isFalse();

        request.account.listens(true);
        outwait();
        assertThat(request.account.isClosing()).isTrue();
        assertThat(waiting.account.isClosing()).isFalse();
    }

    @Test
    void aClientThatDoesNotReadCannotKeepItsServedRequestsInTheWayOfOthers() {
        Buffers.Account deaf = unread(10_000);
        RequestBuffer request = new RequestBuffer(deaf);
        request.reserve(2_000_000, loop, () -> {});
        request.serve(6_000_000);
        assertThat(new RequestBuffer(open()).reserve(2_000_000, loop, () -> {})).isFalse();
        outwait();
        assertThat(deaf.isClosing()).isTrue();
    }

    @Test
    void theOverdraftDelaysNobodyAndItsLimitSparesOneMessage() {
        ResponseBuffer huge = new ResponseBuffer(open());
        huge.queue(30_000_000);
        assertThat(huge.account.isClosing()).isFalse();
        assertThat(respond(open(), 2_000_000).queuedBytes()).isEqualTo(2_000_000);

        RequestBuffer head = new RequestBuffer(open());
        head.hold(2000);
        assertThat(head.account.isClosing()).isFalse();
        head.hold(3000);
        assertThat(head.account.isClosing()).isTrue();

        outwait();
        assertThat(huge.account.isClosing()).as("once it has stopped").isTrue();
    }

    @Test
    void aMessageThatIsProducedAsItIsReadKeepsItsBytesWhileItsQueueIsEmpty() {
        ResponseBuffer response = respond(open(), ResponseBuffer.REFILL_BYTES_MAX);
        response.produce(1_000_000, 0);
        response.queue(-ResponseBuffer.REFILL_BYTES_MAX);
        assertThat(buffers.responses.usedBytes()).isEqualTo(ResponseBuffer.REFILL_BYTES_MAX);

        response.produce(3000, 5000);
        assertThat(buffers.responses.usedBytes()).isEqualTo(8000);
    }

    @Test
    void aSenderThatHasWaitedKeepsItsCreditForASecondEvenThroughSmallerMessages() {
        ResponseBuffer holder = respond(open(), 2_000_000);
        ResponseBuffer late = new ResponseBuffer(open());
        AtomicInteger told = new AtomicInteger();
        assertThat(late.admits(2_000_000, loop, told::incrementAndGet)).isFalse();
        holder.queue(-2_000_000);
        assertThat(told).hasValue(1);

        late.sent();
        loop.pass(999);
        assertThat(buffers.usedBytes()).isEqualTo(2_000_000);
        loop.pass(1);
        assertThat(buffers.usedBytes()).isZero();
    }

    @Test
    void aMessageThatIsAdmittedAndNeverSentKeepsNothing() {
        for (int call = 0; call < 10; call++) {
            assertThat(new ResponseBuffer(open()).admits(1_000_000, loop, () -> {}))
                    .isTrue();
        }
        ticker.tick();
        assertThat(buffers.usedBytes()).isZero();
    }

    @Test
    void aCallThatEndsWhileItWaitsIsToldOnce() {
        ResponseBuffer holder = respond(open(), 2_000_000);
        ResponseBuffer ending = new ResponseBuffer(open());
        AtomicInteger told = new AtomicInteger();
        ending.admits(2_000_000, loop, told::incrementAndGet);
        ending.cancel();
        holder.queue(-2_000_000);
        assertThat(told).hasValue(1);
        assertThat(buffers.usedBytes()).isZero();
    }
}
