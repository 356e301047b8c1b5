package io.binnacle.lint;

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.JavaFormatterOptions;

/** The layout of all sources: palantir-java-format's. Javadoc stays as written. */
final class Format {
    /** The formatter sometimes changes its own output, as after breaking a long string. */
    private static final int ROUNDS_MAX = 4;

    private static final Formatter FORMATTER = Formatter.createFormatter(JavaFormatterOptions.builder()
            .style(JavaFormatterOptions.Style.PALANTIR)
            .build());

    private Format() {}

    static Source of(String text) throws FormatterException {
        String last = text;
        for (int round = 0; round < ROUNDS_MAX; round++) {
            String next = FORMATTER.formatSourceAndFixImports(last);
            if (next.equals(last)) return Source.parse(next);
            last = next;
        }
        throw new FormatterException("the layout does not settle; simplify the statement that keeps changing");
    }
}
