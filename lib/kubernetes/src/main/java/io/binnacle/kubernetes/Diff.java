package io.binnacle.kubernetes;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lines in which two values differ, with three lines around them.
 *
 * @param truncated whether the values or their differences were too long to show in full
 */
public record Diff(List<Hunk> hunks, boolean truncated) {
    static final int SHOWN_LINES_MAX = 10_000;
    static final int COMPARED_LINES_MAX = 200_000;
    private static final int CONTEXT = 3;

    /** Consecutive lines. Each value's first line is number 1. */
    public record Hunk(int fromLine, int toLine, List<Line> lines) {}

    /** A line without its line feed. Its operation is {@code -}, {@code +} or a space. */
    public record Line(char op, String text) {}

    /**
     * Compares two values, of which either may be missing. An object's {@code resourceVersion} is left out. A masked
     * part that has changed reads {@code (hidden, changed)}.
     */
    public static Diff of(@Nullable Decoded before, @Nullable Decoded after, View view) {
        return of(
                before == null ? "" : before.textAfter(null, view), after == null ? "" : after.textAfter(before, view));
    }

    static Diff of(String before, String after) {
        List<String> from = lines(before);
        List<String> to = lines(after);
        boolean cut =
                Plain.isFull(before) || Plain.isFull(after) || Math.max(from.size(), to.size()) == COMPARED_LINES_MAX;
        List<Line> script = EditScript.between(from, to);
        List<Hunk> hunks = new ArrayList<>();
        int shown = 0;
        int beforeLine = 1;
        int afterLine = 1;
        for (int at = 0; at < script.size() && shown < SHOWN_LINES_MAX; ) {
            int end = at;
            while (end < script.size() && isNearChange(script, end)) end++;
            List<Line> lines = script.subList(at, Math.max(end, at + 1));
            if (end > at) {
                int fit = Math.min(lines.size(), SHOWN_LINES_MAX - shown);
                hunks.add(new Hunk(beforeLine, afterLine, List.copyOf(lines.subList(0, fit))));
                shown += fit;
            }
            beforeLine += lines.size() - count(lines, '+');
            afterLine += lines.size() - count(lines, '-');
            at += lines.size();
        }
        return new Diff(List.copyOf(hunks), cut || shown == SHOWN_LINES_MAX);
    }

    /** As {@code diff -u} prints it, without the names of files. */
    public String unified() {
        StringBuilder text = new StringBuilder();
        for (Hunk hunk : hunks) {
            text.append("@@ -").append(range(hunk.fromLine(), hunk.lines(), '+'));
            text.append(" +").append(range(hunk.toLine(), hunk.lines(), '-'));
            text.append(" @@\n");
            for (Line line : hunk.lines()) {
                text.append(line.op()).append(line.text()).append('\n');
            }
        }
        return truncated ? text + "(too long to compare in full)\n" : text.toString();
    }

    private static String range(int start, List<Line> lines, char otherSide) {
        int length = lines.size() - count(lines, otherSide);
        return (length == 0 ? start - 1 : start) + "," + length;
    }

    private static List<String> lines(String text) {
        List<String> lines = new ArrayList<>();
        for (int at = 0; at < text.length() && lines.size() < COMPARED_LINES_MAX; ) {
            int end = text.indexOf('\n', at);
            if (end < 0) end = text.length();
            lines.add(text.substring(at, end));
            at = end + 1;
        }
        return lines;
    }

    private static boolean isNearChange(List<Line> script, int at) {
        for (int near = Math.max(0, at - CONTEXT); near <= Math.min(script.size() - 1, at + CONTEXT); near++) {
            if (script.get(near).op() != ' ') return true;
        }
        return false;
    }

    private static int count(List<Line> lines, char sign) {
        int count = 0;
        for (Line line : lines) {
            if (line.op() == sign) count++;
        }
        return count;
    }
}
