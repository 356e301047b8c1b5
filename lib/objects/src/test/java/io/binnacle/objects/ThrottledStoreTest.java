package io.binnacle.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ThrottledStoreTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ObjectStore store = new ThrottledStore(new MemoryStore(), limit(1000), limit(4000));

    private RateLimit limit(long bytesPerSecond) {
        return new RateLimit(bytesPerSecond, nanos::get, nanos::addAndGet);
    }

    @Test
    void eachDirectionKeepsItsRateAndIdleTimeEarnsOnlyATenthOfASecond() throws IOException {
        byte[] bytes = StoreContract.noise(20_000);
        store.create("a", out -> out.write(bytes));
        assertThat(Duration.ofNanos(nanos.get())).hasSeconds(20);
        StoreContract.assertHolds(store, "a", bytes);
        assertThat(Duration.ofNanos(nanos.get())).hasMillis(24_900);
    }
}
