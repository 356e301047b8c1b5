package io.binnacle.archive.journal;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.format.Sha256;
import java.time.Instant;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A base or delta. Of one that was only found in a listing, just the name and stored size are known.
 *
 * @param timeline the history it belongs to; 0 if that is unknown
 * @param name its name
 * @param storedBytes its size in the store
 * @param rawBytes its size unpacked, or 0
 * @param sha256 the hash of the stored bytes
 * @param keyId the key that encrypted it, or empty
 * @param writer who stored it, or empty
 * @param events the number of changes in a delta, or 0
 * @param firstNanos the Unix time of the first change, or when a base was taken
 * @param lastNanos the Unix time of the last change, or when a base was taken
 */
public record Item(
        long timeline,
        ObjectName name,
        long storedBytes,
        long rawBytes,
        @Nullable Sha256 sha256,
        String keyId,
        String writer,
        long events,
        long firstNanos,
        long lastNanos)
        implements Fact {

    /** The order within a timeline. */
    public static final Comparator<Item> BY_REVISION = Comparator.comparingLong(Item::last)
            .thenComparingLong(item -> item.name.seconds())
            .thenComparingLong(Item::lastNanos);

    /** Shares the strings, which few items differ in. */
    public Item {
        keyId = keyId.intern();
        writer = writer.intern();
    }

    /** An object that has no record. */
    public static Item listed(ObjectName name, long storedBytes) {
        long nanos = TimeUnit.SECONDS.toNanos(name.seconds());
        return new Item(0, name, storedBytes, 0, null, "", "", 0, nanos, nanos);
    }

    /** This item in another timeline. */
    public Item in(long other) {
        return new Item(other, name, storedBytes, rawBytes, sha256, keyId, writer, events, firstNanos, lastNanos);
    }

    /** The same content in another object. */
    public Item storedAs(ObjectName other, long bytes, Sha256 hash, String key) {
        return new Item(timeline, other, bytes, rawBytes, hash, key, writer, events, firstNanos, lastNanos);
    }

    /** The first revision; 0 for a base. */
    public long first() {
        return name.first();
    }

    public long last() {
        return name.last();
    }

    public String path() {
        return name.path();
    }

    public Instant firstTime() {
        return Instant.EPOCH.plusNanos(firstNanos);
    }

    /** The moment that its last revision stands for. */
    public Instant time() {
        return Instant.EPOCH.plusNanos(lastNanos);
    }
}
