package io.binnacle.api.status;

import java.time.Duration;
import java.util.List;

/**
 * What fills a member's database, and how fast.
 *
 * @param liveBytes about what the current keys and values take. The rest of the bytes in use is history
 * @param growthBytesPerHour how fast the bytes in use grow; negative if they shrink
 * @param trend over how long the growth was measured; zero if it is not known yet
 * @param prefixes the largest and those with a limit, largest first
 */
public record Space(long liveBytes, long growthBytesPerHour, Duration trend, List<Prefix> prefixes) {

    /** The value until the member has first measured its database. */
    public static final Space UNKNOWN = new Space(0, 0, Duration.ZERO, List.of());

    /**
     * The current keys under a prefix.
     *
     * @param name empty for all keys, while the store waits for a compaction
     * @param limitBytes what the operator allows it; 0 for no limit
     * @param refused whether the member refuses writes that would make it grow
     */
    public record Prefix(String name, long keys, long bytes, long limitBytes, boolean refused) {}

    public Space {
        prefixes = List.copyOf(prefixes);
    }
}
