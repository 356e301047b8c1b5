package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class AgentThreadTest {

    private final Clock clock = new SystemClock();
    private final AtomicReference<Throwable> fatal = new AtomicReference<>();

    private AgentThread start(Agent agent) {
        return new AgentThread(agent, clock, (unused, why) -> fatal.set(why)).start();
    }

    @Test
    void noWakeUpIsLostHoweverItFallsBetweenTurns() throws Exception {
        ConcurrentLinkedQueue<CountDownLatch> queue = new ConcurrentLinkedQueue<>();
        Agent agent = agent(() -> {
            CountDownLatch next = queue.poll();
            if (next == null) return 0;
            next.countDown();
            return 1;
        });
        try (AgentThread thread = start(agent)) {
            for (int round = 0; round < 20_000; round++) {
                CountDownLatch done = new CountDownLatch(1);
                queue.add(done);
                thread.wake();
                assertThat(done.await(30, TimeUnit.SECONDS))
                        .as("round %d", round)
                        .isTrue();
            }
        }
        assertThat(fatal.get()).isNull();
    }

    @Test
    void aDeadlineWakesAnIdleAgent() throws Exception {
        CountDownLatch turns = new CountDownLatch(3);
        long[] next = {clock.nanoTime()};
        Agent agent = agent(() -> next[0], () -> {
            if (clock.nanoTime() < next[0]) return 0;
            next[0] += 1_000_000;
            turns.countDown();
            return 1;
        });
        AgentThread thread = start(agent);
        try (thread) {
            assertThat(turns.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aFailureReachesTheFatalHandlerAndTheAgentIsClosedOnItsThread() throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        Agent failing = new Agent() {
            @Override
            public String name() {
                return "failing";
            }

            @Override
            public int doWork() {
                throw new IllegalStateException("broken");
            }

            @Override
            public void onClose() {
                if (Thread.currentThread().getName().equals("group")) closed.countDown();
            }
        };
        AgentGroup group = new AgentGroup("group", List.of(failing));
        try (AgentThread thread = start(group)) {
            assertThat(closed.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(fatal.get()).hasMessage("broken");
            thread.wake();
        }
    }

    @Test
    void anAgentThatDoesNotEndItsTurnKeepsNoOtherFromEnding() throws Exception {
        CountDownLatch inTurn = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        AgentThread hangs = start(agent(() -> {
            inTurn.countDown();
            goOn.await();
            return 0;
        }));
        AgentThread other = start(agent(() -> 0));
        inTurn.await();

        assertThat(AgentThread.end(List.of(hangs, other), TimeUnit.SECONDS.toNanos(1)))
                .containsExactly("agent");

        assertThat(hangs.isAlive()).isTrue();
        assertThat(other.isAlive()).isFalse();
        goOn.countDown();
        hangs.close();
    }

    @Test
    void offloadedWorkRunsOnAThreadOfItsOwn() throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        new VirtualThreadOffload("hash", unused -> {}).run(() -> {
            if (Thread.currentThread().isVirtual()) done.countDown();
        });
        assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void whatOffloadedWorkThrowsIsTold() throws Exception {
        CompletableFuture<Throwable> told = new CompletableFuture<>();
        new VirtualThreadOffload("hash", told::complete).run(() -> {
            throw new IllegalStateException("page 7 is damaged");
        });
        assertThat(told.get(30, TimeUnit.SECONDS)).hasMessage("page 7 is damaged");
    }

    private static Agent agent(Callable<Integer> turn) {
        return agent(() -> Long.MAX_VALUE, turn);
    }

    private static Agent agent(LongSupplier deadline, Callable<Integer> turn) {
        return new Agent() {
            @Override
            public String name() {
                return "agent";
            }

            @Override
            public int doWork() throws Exception {
                return turn.call();
            }

            @Override
            public long nextDeadlineNanos() {
                return deadline.getAsLong();
            }
        };
    }
}
