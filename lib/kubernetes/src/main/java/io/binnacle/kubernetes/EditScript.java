package io.binnacle.kubernetes;

import io.binnacle.kubernetes.Diff.Line;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the fewest lines to remove and add, by Myers' algorithm. Where that would take too long, it replaces everything
 * between the common beginning and the common end.
 */
final class EditScript {
    private static final int EDITS_MAX = 1000;
    private static final long COMPARED_CHARS_MAX = 50_000_000;

    private EditScript() {}

    /** All lines of both texts, in order. */
    static List<Line> between(List<String> from, List<String> to) {
        int common = Math.min(from.size(), to.size());
        int head = 0;
        while (head < common && from.get(head).equals(to.get(head))) head++;
        int tail = 0;
        while (tail < common - head && from.get(from.size() - 1 - tail).equals(to.get(to.size() - 1 - tail))) tail++;
        List<Line> script = new ArrayList<>();
        add(' ', from.subList(0, head), script);
        middle(from.subList(head, from.size() - tail), to.subList(head, to.size() - tail), script);
        add(' ', from.subList(from.size() - tail, from.size()), script);
        return script;
    }

    /** Row d of the trace has, for each count i of removals among d edits, how far into {@code from} they reach. */
    private static void middle(List<String> from, List<String> to, List<Line> script) {
        List<int[]> trace = new ArrayList<>();
        long chars = 0;
        for (int d = 0; d <= EDITS_MAX && chars < COMPARED_CHARS_MAX; d++) {
            int[] row = new int[d + 1];
            for (int i = 0; i <= d && chars < COMPARED_CHARS_MAX; i++) {
                int x = d == 0 ? 0 : entry(trace.get(d - 1), i);
                int y = x - (2 * i - d);
                for (; x < from.size() && y < to.size(); x++, y++) {
                    chars += 1 + from.get(x).length();
                    if (!from.get(x).equals(to.get(y))) break;
                }
                row[i] = x;
                if (x >= from.size() && y >= to.size()) {
                    script.addAll(walkBack(from, to, trace, i).reversed());
                    return;
                }
            }
            trace.add(row);
        }
        add('-', from, script);
        add('+', to, script);
    }

    private static boolean comesByAdding(int[] above, int i) {
        return i == 0 || (i < above.length && above[i - 1] < above[i]);
    }

    private static int entry(int[] above, int i) {
        return comesByAdding(above, i) ? above[i] : above[i - 1] + 1;
    }

    private static List<Line> walkBack(List<String> from, List<String> to, List<int[]> trace, int removals) {
        List<Line> lines = new ArrayList<>();
        int x = from.size();
        int i = removals;
        for (int d = trace.size(); d > 0; d--) {
            int[] above = trace.get(d - 1);
            while (x > entry(above, i)) lines.add(new Line(' ', from.get(--x)));
            if (comesByAdding(above, i)) {
                lines.add(new Line('+', to.get(x - (2 * i - d) - 1)));
            } else {
                lines.add(new Line('-', from.get(--x)));
                i--;
            }
        }
        add(' ', from.subList(0, x).reversed(), lines);
        return lines;
    }

    private static void add(char sign, List<String> lines, List<Line> script) {
        for (String line : lines) script.add(new Line(sign, line));
    }
}
