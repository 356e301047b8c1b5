package io.binnacle.cloud.bucket;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.ObjectNames;
import io.binnacle.objects.Pause;
import io.binnacle.objects.StoredObject;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Makes the writers of one key take turns, in a store whose conditional writes do not. A writer stores a claim and goes
 * on only if it then lists no other: of two writers, at least the later sees both. That holds while the store's listing
 * is current. Thread-safe.
 */
public final class Claims {

    /** The requests that claims need. */
    public interface Store {
        void putEmpty(String key) throws IOException;

        List<StoredObject> list(String prefix, @Nullable String after) throws IOException;

        boolean delete(String key) throws IOException;
    }

    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(1);
    private static final int ATTEMPTS = 8;

    private final Store store;
    private final String folder;

    public Claims(Store store, CloudSettings settings) {
        this.store = store;
        this.folder = settings.keyPrefix() + ObjectNames.UPLOADS + "/claims/";
    }

    /** Runs a creation while no other writer does. It must begin by looking whether the key is taken. */
    public boolean create(String key, Retries.Call<Boolean> creation) throws IOException {
        String rivals = folder + HexFormat.of().formatHex(Body.md5(Bytes.utf8(key))) + "-";
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            long startNanos = System.nanoTime();
            String own = rivals + UUID.randomUUID();
            store.putEmpty(own);
            Closeable release = () -> store.delete(own);
            try (release) {
                if (liveClaims(rivals).equals(List.of(own))) return creation.run();
            }
            // Scaled to the time that a claim was held, so that writers drift apart on a store of any speed.
            long spreadNanos =
                    Math.clamp((System.nanoTime() - startNanos) << attempt, 1, ABANDONED_AFTER.toNanos() / ATTEMPTS);
            Pause.REAL.waitNanos(ThreadLocalRandom.current().nextLong(spreadNanos));
        }
        throw new IOException("another writer claims this name, or the store's listing is behind");
    }

    /** Also removes the claims of killed writers. Ages count from the newest claim, so by the store's clock. */
    private List<String> liveClaims(String prefix) throws IOException {
        List<StoredObject> claims = store.list(folder, null);
        Instant newest = claims.stream()
                .map(StoredObject::created)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        List<String> live = new ArrayList<>();
        for (StoredObject claim : claims) {
            if (claim.created().plus(ABANDONED_AFTER).isBefore(newest)) {
                store.delete(claim.name());
            } else if (claim.name().startsWith(prefix)) {
                live.add(claim.name());
            }
        }
        return live;
    }
}
