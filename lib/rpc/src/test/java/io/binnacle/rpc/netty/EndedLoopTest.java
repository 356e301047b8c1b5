package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.rpc.Loop;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A thread may outlive the event loop that it reports to. */
class EndedLoopTest {

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    @Test
    void aTaskForALoopThatHasEndedIsDropped() {
        AtomicBoolean ran = new AtomicBoolean();
        RpcLoops loops = RpcLoops.start(1, "ended-loop", failures::add);
        loops.close();

        loops.at(0).execute(() -> ran.set(true));
        NettyLoop.submit(loops.at(0).eventLoop(), () -> ran.set(true));

        assertThat(ran).isFalse();
        assertThat(failures).isEmpty();
    }

    @Test
    void threadsThatReportWhileTheLoopsEndGetNoException() throws InterruptedException {
        for (int round = 0; round < 10; round++) {
            RpcLoops loops = RpcLoops.start(2, "ending-loop", failures::add);
            CountDownLatch running = new CountDownLatch(2);
            AtomicBoolean closed = new AtomicBoolean();
            List<Thread> reporters = loops.loops().stream()
                    .map(loop -> Thread.ofPlatform()
                            .uncaughtExceptionHandler((unused, thrown) -> failures.add(thrown))
                            .start(() -> report(loop, running, closed)))
                    .toList();
            running.await();
            loops.close();
            closed.set(true);
            for (Thread reporter : reporters) reporter.join();
        }
        assertThat(failures).isEmpty();
    }

    /** Keeps one task under way, so that each wakes the loop anew. */
    private static void report(Loop loop, CountDownLatch running, AtomicBoolean closed) {
        loop.execute(running::countDown);
        AtomicBoolean ran = new AtomicBoolean(true);
        while (!closed.get()) {
            if (ran.getAndSet(false)) loop.execute(() -> ran.set(true));
            Thread.onSpinWait();
        }
    }
}
