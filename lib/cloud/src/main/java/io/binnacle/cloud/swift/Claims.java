package io.binnacle.cloud.swift;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.Retries;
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
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Makes the writers of one key take turns. Swift checks {@code If-None-Match} when a request starts, so two that
 * overlap would both succeed. A writer stores a claim and goes on only if it then lists no other: of two writers, at
 * least the later sees both. That holds while the container's listing is current. Thread-safe.
 */
final class Claims {
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(1);
    private static final int ATTEMPTS = 8;

    private final Container container;
    private final String folder;

    Claims(Container container, String folder) {
        this.container = container;
        this.folder = folder;
    }

    /** Runs a conditional creation while no other writer does. False if the key is taken. */
    boolean create(String key, Retries.Call<Boolean> creation) throws IOException {
        String rivals = folder + HexFormat.of().formatHex(Body.md5(Bytes.utf8(key))) + "-";
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            long startNanos = System.nanoTime();
            String own = rivals + UUID.randomUUID();
            container.put(own, Bytes.EMPTY, Map.of());
            Closeable release = () -> container.delete(own);
            try (release) {
                if (liveClaims(rivals).equals(List.of(own)))
                    return container.head(key).isEmpty() && creation.run();
            }
            // Scaled to the time that a claim was held, so that writers drift apart on a store of any speed.
            long spreadNanos =
                    Math.clamp((System.nanoTime() - startNanos) << attempt, 1, ABANDONED_AFTER.toNanos() / ATTEMPTS);
            Pause.REAL.waitNanos(ThreadLocalRandom.current().nextLong(spreadNanos));
        }
        throw new IOException("another writer claims this name, or the container's listing is behind");
    }

    /** Also removes the claims of killed writers. Ages are measured against the newest claim, so by Swift's clock. */
    private List<String> liveClaims(String prefix) throws IOException {
        List<StoredObject> claims = container.list(folder, null);
        Instant newest = claims.stream()
                .map(StoredObject::created)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        List<String> live = new ArrayList<>();
        for (StoredObject claim : claims) {
            if (claim.created().plus(ABANDONED_AFTER).isBefore(newest)) {
                container.delete(claim.name());
            } else if (claim.name().startsWith(prefix)) {
                live.add(claim.name());
            }
        }
        return live;
    }
}
