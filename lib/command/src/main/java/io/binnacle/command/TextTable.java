package io.binnacle.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A bordered text table with a centred header and right-aligned cells. Each column is as wide as its widest cell. */
public final class TextTable {
    private final List<List<String>> rows = new ArrayList<>();
    private final int columns;

    /** Creates a table. The header is printed in upper case, with underscores replaced by spaces. */
    public TextTable(String... header) {
        columns = header.length;
        rows.add(List.of(header).stream()
                .map(h -> h.toUpperCase(Locale.ROOT).replace('_', ' '))
                .toList());
    }

    public TextTable row(String... cells) {
        rows.add(List.of(cells).stream().map(String::strip).toList());
        return this;
    }

    /** Renders the table, including newlines. */
    public String text() {
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                for (String part : row.get(i).split("\n", -1)) {
                    widths[i] = Math.max(widths[i], part.codePointCount(0, part.length()));
                }
            }
        }
        StringBuilder out = new StringBuilder();
        rule(out, widths, '┌', '┬', '┐');
        for (int r = 0; r < rows.size(); r++) {
            append(out, rows.get(r), widths, r == 0);
            if (r == 0 && rows.size() > 1) rule(out, widths, '├', '┼', '┤');
        }
        rule(out, widths, '└', '┴', '┘');
        return out.toString();
    }

    private static void rule(StringBuilder out, int[] widths, char left, char middle, char right) {
        for (int i = 0; i < widths.length; i++) {
            out.append(i == 0 ? left : middle).append("─".repeat(widths[i] + 2));
        }
        out.append(right).append('\n');
    }

    private static void append(StringBuilder out, List<String> row, int[] widths, boolean centred) {
        int lines =
                row.stream().mapToInt(cell -> cell.split("\n", -1).length).max().orElse(1);
        for (int line = 0; line < lines; line++) {
            for (int i = 0; i < widths.length; i++) {
                String[] parts = row.get(i).split("\n", -1);
                String part = line < parts.length ? parts[line] : "";
                int room = widths[i] - part.codePointCount(0, part.length());
                int before = centred ? room / 2 : room;
                out.append("│ ")
                        .append(" ".repeat(before))
                        .append(part)
                        .append(" ".repeat(room - before))
                        .append(' ');
            }
            out.append("│\n");
        }
    }
}
