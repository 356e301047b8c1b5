package io.binnacle.archive.catalog;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How far a timeline had come. Positions order events without a clock. */
public record Position(long timeline, long revision) {
    private static final Pattern ENCODED = Pattern.compile("(\\d{1,18})/(\\d{1,18})");

    static Position endOf(Timeline timeline) {
        return new Position(timeline.id(), timeline.last());
    }

    boolean precedes(Position other) {
        return timeline == other.timeline ? revision < other.revision : timeline < other.timeline;
    }

    String encoded() {
        return timeline + "/" + revision;
    }

    static @Nullable Position parse(String text) {
        Matcher parts = ENCODED.matcher(text);
        return parts.matches() ? new Position(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))) : null;
    }
}
