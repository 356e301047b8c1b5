package io.binnacle.lint;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Limits that a formatter cannot enforce: the size of lines, methods and files, and citations of missing pages. */
final class Tidy {
    private static final int METHOD_LINES_MAX = 60;
    private static final int FILE_LINES_MAX = 500;
    private static final Pattern CITATION = Pattern.compile("(?:^\\s*/?\\*|// ).*?([\\w/-]+\\.md)\\b");

    private Tidy() {}

    /** Returns one {@code line: problem} per finding. {@code exists} tests a path from the repository's root. */
    static List<String> check(Source source, Predicate<String> exists) {
        List<String> found = new ArrayList<>();
        List<String> lines = source.text().lines().toList();
        if (lines.size() > FILE_LINES_MAX) {
            found.add("1: the file has " + lines.size() + " lines, over " + FILE_LINES_MAX);
        }
        for (MethodTree method : source.all(MethodTree.class)) {
            int length = method.getBody() == null ? 0 : source.lineCount(method.getBody());
            if (length > METHOD_LINES_MAX) {
                found.add("%d: %s has %d lines, over %d"
                        .formatted(source.line(source.start(method)), method.getName(), length, METHOD_LINES_MAX));
            }
        }
        BitSet verbatim = textBlockLines(source);
        for (int number = 1; number <= lines.size(); number++) {
            if (verbatim.get(number)) continue;
            String line = lines.get(number - 1);
            if (line.length() > Source.COLUMNS_MAX) {
                found.add(number + ": wider than " + Source.COLUMNS_MAX + " columns");
            }
            Matcher cited = CITATION.matcher(line);
            if (cited.find() && !exists.test(cited.group(1))) {
                found.add(number + ": cites " + cited.group(1) + ", which is not in the repository");
            }
        }
        return found;
    }

    /** Text blocks hold etcd's own help texts and recorded output, whose lines cannot be broken. */
    private static BitSet textBlockLines(Source source) {
        BitSet lines = new BitSet();
        for (LiteralTree literal : source.all(LiteralTree.class)) {
            if (source.text().startsWith("\"\"\"", source.start(literal))) {
                lines.set(source.line(source.start(literal)) + 1, source.line(source.end(literal)) + 1);
            }
        }
        return lines;
    }
}
