package io.binnacle.toolkit.restore;

import io.binnacle.archive.history.ChangeLog;
import io.binnacle.command.Flag;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Consecutive revisions, written as {@code 12} or {@code 12-15}. */
public record Revisions(long first, long last) {
    public static final Flag DELETION = Flag.string(
            "deletion", "bring back what these revisions deleted, such as 9051-9480, or a selected part of it");
    private static final Pattern FORM = Pattern.compile("(\\d{1,18})(?:[-–](\\d{1,18}))?");

    /** Null unless the text names revisions that can have changed a key. */
    public static @Nullable Revisions parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) return null;
        long first = Long.parseLong(parts.group(1));
        long last = parts.group(2) == null ? first : Long.parseLong(parts.group(2));
        return first < ChangeLog.FIRST_REVISION || last < first ? null : new Revisions(first, last);
    }

    /** Writes ascending revisions as a list of runs, such as {@code 12-15,17}. */
    public static String list(List<Long> revisions) {
        List<Revisions> runs = new ArrayList<>();
        for (long revision : revisions) {
            boolean follows = !runs.isEmpty() && runs.getLast().last + 1 == revision;
            runs.add(new Revisions(follows ? runs.removeLast().first : revision, revision));
        }
        return runs.stream().map(Revisions::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return first == last ? Long.toString(first) : first + "-" + last;
    }
}
