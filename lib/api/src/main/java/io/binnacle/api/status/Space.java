package io.binnacle.api.status;

import java.time.Duration;
import java.util.ArrayList;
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
    public record Prefix(String name, long keys, long bytes, long limitBytes, boolean refused) {

        /** Stands for the name of the largest refused prefix, where the caller may not know it. */
        public static final String HIDDEN = "(hidden)";

        public boolean isHidden() {
            return name.equals(HIDDEN);
        }
    }

    public Space {
        prefixes = List.copyOf(prefixes);
    }

    /** The same without any name that comes from the keys. That of a limit comes from the operator's setting. */
    public Space withoutKeyNames() {
        List<Prefix> shown = new ArrayList<>();
        Prefix hidden = null;
        for (Prefix each : prefixes) {
            if (each.limitBytes() > 0 || each.name().isEmpty()) {
                shown.add(each);
            } else if (each.refused() && hidden == null) {
                hidden = new Prefix(Prefix.HIDDEN, each.keys(), each.bytes(), 0, true);
                shown.add(hidden);
            }
        }
        return new Space(liveBytes, growthBytesPerHour, trend, shown);
    }
}
