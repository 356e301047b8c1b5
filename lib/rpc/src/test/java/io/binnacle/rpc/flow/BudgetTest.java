package io.binnacle.rpc.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Who gets a permit when. The budget has 3,000 bytes in its common part, and a reserve of 1,000. */
class BudgetTest {

    private final Budget budget = new Budget(4000);
    private final List<String> granted = new ArrayList<>();

    private Budget.Permit ask(Budget.Share share, String name, long bytes) {
        Budget.Permit permit = share.permit();
        if (permit.acquire(bytes, () -> granted.add(name))) granted.add(name);
        return permit;
    }

    private Budget.Permit ask(String name, long bytes) {
        return ask(budget.new Share(), name, bytes);
    }

    @Test
    void oneConnectionLeavesHalfOfTheCommonPartToOthers() {
        Budget.Share greedy = budget.new Share();
        for (int at = 0; at < 10; at++) ask(greedy, "greedy", 500);
        ask("other", 1500);
        assertThat(granted).containsExactly("greedy", "greedy", "greedy", "other");
    }

    @Test
    void connectionsTakeTurnsAndEachKeepsItsOrder() {
        Budget.Permit all = ask("all", 3000);
        Budget.Share first = budget.new Share();
        Budget.Share second = budget.new Share();
        for (String name : List.of("a1", "a2", "a3")) ask(first, name, 200);
        for (String name : List.of("b1", "b2")) ask(second, name, 200);
        all.withdraw(0);
        assertThat(granted).containsExactly("all", "a1", "b1", "a2", "b2", "a3");
    }

    @Test
    void aCrowdLeavesTheReserveToSmallerMessagesEvenOnItsOwnConnection() {
        Budget.Share crowd = budget.new Share();
        ask("all", 3000);
        for (int at = 0; at < 100; at++) ask(crowd, "large", 100);
        ask(crowd, "small", 50);
        assertThat(granted).containsExactly("all", "large", "large", "small");
    }

    @Test
    void messagesThatPassDoNotDelayTheOneWhoseTurnItIs() {
        Budget.Permit holder = ask("holder", 2000);
        ask("long", 30_000);
        for (int at = 0; at < 100; at++) ask("passing", 10);
        holder.withdraw(0);
        assertThat(granted).contains("passing").endsWith("long");
    }

    @Test
    void aMessageThatFoundTheReserveFullGetsItAtTheNextRetry() {
        ask("all", 3000);
        Budget.Permit early = ask("early", 125);
        ask("late", 125);
        early.withdraw(0);
        budget.retry();
        assertThat(granted).containsExactly("all", "early", "late");
    }

    @Test
    void aWithdrawnOrClosedWaiterLetsTheNextOneIn() {
        ask("holder", 2000);
        Budget.Share closing = budget.new Share();
        Budget.Permit withdrawn = ask("withdrawn", 1500);
        ask(closing, "closed", 1500);
        ask("next", 500);
        withdrawn.withdraw(0);
        assertThat(granted).containsExactly("holder");

        closing.close();
        assertThat(granted).containsExactly("holder", "next");
        assertThat(budget.usedBytes()).isEqualTo(2500);
        assertThat(budget.poorestBytes()).as("nobody waits").isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void threadsThatWaitForEachOtherAllFinishAndLeaveTheBudgetFree() throws Exception {
        SplittableRandom seeds = new SplittableRandom(Seed.value());
        int steps = Seed.count(2000, 200_000);
        List<Callable<Boolean>> loops = new ArrayList<>();
        while (loops.size() < 8) {
            SplittableRandom random = seeds.split();
            loops.add(() -> compete(random, steps));
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(loops.size())) {
            for (Future<Boolean> loop : threads.invokeAll(loops))
                assertThat(loop.get()).isTrue();
        }
        assertThat(budget.usedBytes()).isZero();
    }

    private boolean compete(SplittableRandom random, int steps) throws InterruptedException {
        Budget.Share share = budget.new Share();
        for (int step = 0; step < steps; step++) {
            Semaphore grant = new Semaphore(0);
            Budget.Permit permit = share.permit();
            int bytes = random.nextInt(1, 2000);
            boolean waits = !permit.acquire(bytes, grant::release);
            if (waits && random.nextBoolean() && !grant.tryAcquire(60, TimeUnit.SECONDS)) return false;
            if (budget.usedBytes() > 4000) return false;
            permit.withdraw(0);
        }
        return true;
    }
}
