package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.Item;
import java.time.Instant;

/**
 * A base or delta in the store.
 *
 * @param name its path below the store's prefix
 * @param full whether it is a base
 * @param startRevision its first revision; 0 for a base
 * @param created when it was stored
 * @param rawBytes its size before compression
 * @param storedBytes its size in the store
 */
public record StoredSnapshot(
        String name,
        boolean full,
        long startRevision,
        long lastRevision,
        Instant created,
        long rawBytes,
        long storedBytes) {
    static StoredSnapshot of(Item item) {
        return new StoredSnapshot(
                item.path(),
                item.name().base(),
                item.first(),
                item.last(),
                item.name().created(),
                item.rawBytes(),
                item.storedBytes());
    }
}
