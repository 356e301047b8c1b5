package io.binnacle.base.url;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.url.Lookups.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class LookupsTest {

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger asked = new AtomicInteger();
    private final Semaphore begun = new Semaphore(0);
    private final CompletableFuture<Void> answered = new CompletableFuture<>();

    private Found<String> slowly(String key) {
        asked.incrementAndGet();
        begun.release();
        answered.join();
        return Found.of(List.of(key + (Thread.currentThread().isVirtual() ? " on a carrier" : "")));
    }

    @Test
    void callersShareOneLookupOnAPlatformThreadAndDoNotWaitForIt() {
        Lookups<String, String> lookups = new Lookups<>(this::slowly, nanos::get);
        List<CompletableFuture<Found<String>>> results = new ArrayList<>();
        for (int caller = 0; caller < 100; caller++) results.add(lookups.find("a"));
        results.removeFirst().cancel(false); // affects no other caller
        answered.complete(null);

        assertThat(results).allMatch(result -> result.join().values().equals(List.of("a")));
        assertThat(asked).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 60000, 1000", "1500, 60000, 4000", "9000, 60000, 5000", "1500, 300, 300"})
    void aSlowAnswerIsKeptLongerButNeverBeyondItsLife(long tookMillis, long lifeMillis, long keptMillis) {
        Lookups<String, Integer> lookups = new Lookups<>(
                unused -> {
                    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(tookMillis));
                    return new Found<>(List.of(asked.incrementAndGet()), "", TimeUnit.MILLISECONDS.toNanos(lifeMillis));
                },
                nanos::get);
        assertThat(lookups.find("a").join().values()).containsExactly(1);
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(keptMillis) - 1);
        assertThat(lookups.find("a").join().values()).containsExactly(1);
        nanos.incrementAndGet();
        assertThat(lookups.find("a").join().values()).containsExactly(2);
    }

    @Test
    void threadsAndWaitingLookupsAreBounded() throws InterruptedException {
        Lookups<String, String> lookups = new Lookups<>(this::slowly, nanos::get);
        List<CompletableFuture<Found<String>>> results = new ArrayList<>();
        for (int name = 0; name < Lookups.LOOKUPS_MAX; name++) results.add(lookups.find("n" + name));
        assertThat(lookups.find("more").join().failure()).isEqualTo("lookup more: too many lookups");
        begun.acquire(Lookups.THREADS_MAX);
        assertThat(asked).hasValue(Lookups.THREADS_MAX);

        answered.complete(null);
        assertThat(results).allMatch(result -> result.join().failure().isEmpty());
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertThat(lookups.find("more").join().values()).containsExactly("more");
    }

    @Test
    void aSourceThatThrowsFailsOnlyItsLookupAndLosesNoThread() {
        Lookups<String, String> lookups = new Lookups<>(unused -> {
            throw new IllegalStateException("broken");
        });
        for (int round = 0; round <= Lookups.THREADS_MAX; round++) {
            assertThat(lookups.find("a").join().failure())
                    .isEqualTo("lookup a: java.lang.IllegalStateException: broken");
        }
    }
}
