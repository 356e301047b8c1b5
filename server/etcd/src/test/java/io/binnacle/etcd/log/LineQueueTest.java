package io.binnacle.etcd.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Lines reach their output, and a stuck or failing output never blocks callers. */
class LineQueueTest {

    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Records the lines written. Blocks until released, and rejects selected writes, numbered from 0. */
    private static final class Output implements LineOutput {
        private final CountDownLatch letGo = new CountDownLatch(1);
        private final CountDownLatch closed = new CountDownLatch(1);
        private final List<String> lines = new ArrayList<>(); // read after a flush
        private Set<Integer> refused = Set.of();
        private Set<Integer> broken = Set.of();
        private int writes;
        private volatile long writeNanos;

        @Override
        public void write(byte[] line) throws IOException {
            try {
                letGo.await();
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
            LockSupport.parkNanos(writeNanos);
            String text = new String(line, StandardCharsets.UTF_8);
            int write = writes++;
            if (refused.contains(write)) throw new IOException("no space left");
            if (broken.contains(write)) throw new OutOfMemoryError("for this one alone");
            lines.add(text.length() > 20 ? text.substring(0, 20) : text);
        }

        @Override
        public void close() {
            closed.countDown();
        }
    }

    private final Output output = new Output();
    private final LineQueue queue = LineQueue.open(output, missing -> bytes("missing " + missing));

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void allLinesOfAnOutputThatKeepsUpArriveInTheirOrder() {
        output.letGo.countDown();
        List<String> given = new ArrayList<>();
        for (int i = 0; i < 100_000; i++) given.add("line " + i);

        for (String line : given) queue.put(bytes(line));
        queue.flush(LONG_NANOS);

        assertThat(output.lines).isEqualTo(given);
    }

    @Test
    void aStuckOutputHoldsNobodyUpAndLaterSaysHowManyLinesAreMissing() {
        long start = System.nanoTime();
        for (int i = 0; i < 1_000; i++) queue.put(bytes("%05d".formatted(i) + "x".repeat(100_000)));
        queue.flush(TimeUnit.MILLISECONDS.toNanos(10));
        assertThat(System.nanoTime() - start).as("time for 100 MB of lines").isLessThan(TimeUnit.SECONDS.toNanos(10));

        output.letGo.countDown();
        queue.flush(LONG_NANOS);
        queue.put(bytes("after"));
        queue.flush(LONG_NANOS);

        int kept = output.lines.size() - 2;
        assertThat(kept).as("4 MB wait").isBetween(40, 43);
        assertThat(output.lines.subList(kept, kept + 2)).containsExactly("missing " + (1_000 - kept), "after");
    }

    @Test
    void aSlowOutputDoesNotSetThePaceOfThoseWhoLog() {
        output.writeNanos = TimeUnit.MILLISECONDS.toNanos(20);
        output.letGo.countDown();
        byte[] line = bytes("x".repeat(500_000));
        for (int i = 0; i < 100; i++) queue.put(line);
        output.writeNanos = 0;
        queue.flush(LONG_NANOS);

        assertThat(output.lines.size()).as("lines that were waited for").isLessThan(50);
    }

    @Test
    void linesThatAreRefusedAreCountedBeforeTheNextOneThatIsTaken() {
        output.refused = Set.of(1, 2); // a line, then the notice that it was lost
        output.letGo.countDown();

        for (String line : new String[] {"a", "lost", "lost", "b", "c"}) queue.put(bytes(line));
        queue.flush(LONG_NANOS);

        assertThat(output.lines).containsExactly("a", "missing 2", "b", "c");
    }

    @Test
    void nothingThatOneLineDoesEndsTheLog() {
        output.broken = Set.of(1);
        output.letGo.countDown();

        for (String line : new String[] {"a", "lost", "b"}) queue.put(bytes(line));
        queue.flush(LONG_NANOS);

        assertThat(output.lines).containsExactly("a", "missing 1", "b");
    }

    @Test
    void whatIsMissingInTheEndIsSaidInTheEnd() throws Exception {
        output.refused = Set.of(0);
        output.letGo.countDown();
        queue.put(bytes("lost"));
        queue.close(LONG_NANOS);

        assertThat(output.closed.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(output.lines).containsExactly("missing 1");
    }
}
