package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The budget under several threads, each of which stands for an event loop. */
class BufferBudgetTest {

    private static final int LOOPS = 8;
    private static final int CONNECTIONS = 6;
    private static final int STEP_BYTES_MAX = 50_000;
    private static final long LIMIT_BYTES = 1_000_000;

    private final AtomicLong nowNanos = new AtomicLong();
    private final BufferBudget budget = new BufferBudget(1, LIMIT_BYTES, System::nanoTime);
    private final AtomicInteger evictions = new AtomicInteger();

    @Test
    void loopsThatCloseEachOthersConnectionsLeaveTheWholeBudgetFree() throws Exception {
        SplittableRandom seeds = new SplittableRandom(Seed.value());
        int steps = Seed.count(20_000, 2_000_000);
        List<Callable<Integer>> loops = new ArrayList<>();
        while (loops.size() < LOOPS) {
            SplittableRandom random = seeds.split();
            loops.add(() -> serve(random, steps));
        }
        int closed = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(LOOPS)) {
            for (Future<Integer> loop : threads.invokeAll(loops)) closed += loop.get();
        }
        assertThat(closed).isPositive();
        assertThat(evictions.get()).isBetween(closed, closed + LOOPS * CONNECTIONS);
        assertThat(budget.heap().used()).isZero();

        BufferBudget.Account last = open();
        for (int step = 0; step <= LIMIT_BYTES / STEP_BYTES_MAX; step++) last.add(STEP_BYTES_MAX);
        assertThat(last.closing()).isFalse();
        last.add(1);
        assertThat(last.closing()).isTrue();
    }

    @Test
    void clientsThatFillTheBudgetGetNoConnectionOfAPeerClosed() {
        BufferBudget timeless = new BufferBudget(1, LIMIT_BYTES, () -> 0);
        List<BufferBudget.Account> peers = List.of(holding(timeless, true, 200_000), holding(timeless, true, 200_000));
        for (int client = 0; client < 100; client++) holding(timeless, false, 50_000);
        for (BufferBudget.Account peer : peers) peer.add(100_000); // while the margin is used up

        assertThat(evictions.get()).isPositive();
        assertThat(peers).as("closed peers").noneMatch(BufferBudget.Account::closing);
    }

    @Test
    void aPeerIsClosedIfItStallsOrIfPeersHoldMoreThanHalf() {
        BufferBudget timed = new BufferBudget(1, LIMIT_BYTES, nowNanos::get);
        BufferBudget.Account stalled = holding(timed, true, 100_000);
        nowNanos.set(TimeUnit.SECONDS.toNanos(3));
        for (int client = 0; client < 11; client++) holding(timed, false, 100_000);
        assertThat(stalled.closing()).isTrue();
        assertThat(evictions).hasValue(1);

        BufferBudget crowded = new BufferBudget(1, LIMIT_BYTES, () -> 0);
        BufferBudget.Account client = holding(crowded, false, 50_000);
        for (int peer = 0; peer < 11; peer++) holding(crowded, true, 100_000);
        assertThat(evictions).hasValue(2);
        assertThat(client.closing()).isFalse();
    }

    /** Buffers more than its clients read, and returns how many connections it had to close. */
    private int serve(SplittableRandom random, int steps) {
        List<BufferBudget.Account> accounts = new ArrayList<>();
        while (accounts.size() < CONNECTIONS) accounts.add(open());
        int closed = 0;
        for (int step = 0; step < steps; step++) {
            int at = random.nextInt(CONNECTIONS);
            BufferBudget.Account account = accounts.get(at);
            if (account.closing()) {
                account.release();
                accounts.set(at, open());
                closed++;
            } else {
                account.add(random.nextInt(10) == 0 ? -account.bytes() : random.nextInt(STEP_BYTES_MAX));
            }
        }
        accounts.forEach(BufferBudget.Account::release);
        return closed;
    }

    private BufferBudget.Account open() {
        return budget.new Account(0, false, () -> 0, evictions::incrementAndGet);
    }

    private BufferBudget.Account holding(BufferBudget in, boolean peer, long bytes) {
        BufferBudget.Account account = in.new Account(0, peer, nowNanos::get, evictions::incrementAndGet);
        account.add(bytes);
        return account;
    }
}
