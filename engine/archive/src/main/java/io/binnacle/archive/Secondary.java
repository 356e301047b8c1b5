package io.binnacle.archive;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.journal.Item;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the copies of objects in a second archive, where they may have another suffix and key. Thread-safe. */
final class Secondary {
    private static final Duration LISTING_AGE_MAX = Duration.ofMinutes(1);

    final Archive archive;
    final Consumer<String> warnings;
    private final Map<String, Item> copies = new HashMap<>();
    private Instant expires = Instant.MIN;

    Secondary(Archive archive, Consumer<String> warnings) {
        this.archive = archive;
        this.warnings = warnings;
    }

    /** The copy of an object; null if there is none or the second store is away, which must not stop a restore. */
    synchronized @Nullable Item copyOf(Item item) {
        if (archive.now().isAfter(expires)) {
            copies.clear();
            try {
                Catalog catalog = archive.catalog();
                for (Item copy : catalog.items()) {
                    if (!catalog.missing(copy)) copies.put(key(copy), copy);
                }
            } catch (IOException failed) {
                warnings.accept("cannot list the secondary store: " + failed.getMessage());
            }
            expires = archive.now().plus(LISTING_AGE_MAX);
        }
        return copies.get(key(item));
    }

    private static String key(Item item) {
        return item.name().branch() + "/" + item.name().stem();
    }
}
