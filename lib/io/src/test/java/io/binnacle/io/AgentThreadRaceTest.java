package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Interleavings;
import io.binnacle.base.Interleavings.Race;
import io.binnacle.base.RaceTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A wake-up that is lost leaves a thread waiting for the parked agent, which Lincheck reports as a hang. */
@RaceTest
class AgentThreadRaceTest {

    /** Takes one piece of work in each turn, and has no deadline that would hide a lost wake-up. */
    private static final class Worker implements Agent {
        final AtomicInteger queued = new AtomicInteger();
        volatile boolean closed;

        @Override
        public String name() {
            return "worker";
        }

        @Override
        public int doWork() {
            if (queued.get() == 0) return 0;
            queued.decrementAndGet();
            return 1;
        }

        @Override
        public void onClose() {
            closed = true;
        }
    }

    @Test
    void neitherAWakeUpNorAStopIsLostWhileTheThreadSpinsOrParks() throws Exception {
        Interleavings.explore(300, () -> {
            Worker worker = new Worker();
            List<Throwable> fatal = new ArrayList<>();
            AgentThread thread = new AgentThread(worker, new SystemClock(), (agent, why) -> fatal.add(why));
            Interleavings.Step waker = () -> {
                thread.start();
                for (int piece = 0; piece < 2; piece++) {
                    worker.queued.incrementAndGet();
                    thread.wake();
                    while (worker.queued.get() > 0) Thread.onSpinWait();
                }
                thread.stop();
                while (!worker.closed) Thread.onSpinWait();
            };
            return new Race(List.of(waker), () -> assertThat(fatal).isEmpty());
        });
    }
}
