package io.binnacle.cli.recover;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The last entry of a log, in the order in which Raft elects: a later term beats a longer log. */
record Position(long term, long index) implements Comparable<Position> {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})/(\\d{1,18})");
    private static final Comparator<Position> ORDER =
            Comparator.comparingLong(Position::term).thenComparingLong(Position::index);

    /** Reads what {@link #toString} wrote; null for anything else. */
    static @Nullable Position parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches() ? new Position(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))) : null;
    }

    @Override
    public int compareTo(Position other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return term + "/" + index;
    }
}
