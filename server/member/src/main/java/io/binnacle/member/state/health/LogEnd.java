package io.binnacle.member.state.health;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The last entry of a log, in the order in which Raft elects: a later term beats a longer log. */
public record LogEnd(long term, long index) implements Comparable<LogEnd> {
    /** The end of an empty log, which every log reaches. */
    public static final LogEnd NONE = new LogEnd(0, 0);

    /** An end that no log reaches. */
    public static final LogEnd UNREACHABLE = new LogEnd(Long.MAX_VALUE, Long.MAX_VALUE);

    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})/(\\d{1,18})");

    /** Reads what {@link #toString} wrote; null for anything else. */
    public static @Nullable LogEnd parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches() ? new LogEnd(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))) : null;
    }

    @Override
    public int compareTo(LogEnd other) {
        return term != other.term ? Long.compare(term, other.term) : Long.compare(index, other.index);
    }

    @Override
    public String toString() {
        return term + "/" + index;
    }
}
