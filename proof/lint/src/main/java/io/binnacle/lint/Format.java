package io.binnacle.lint;

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.JavaFormatterOptions;
import java.util.HashSet;
import java.util.Set;

/** The layout of all sources: palantir-java-format plus the rule of {@link Braces}. Javadoc stays as written. */
final class Format {
    /** New braces move line breaks, which can call for further braces; each round settles one level of nesting. */
    private static final int ROUNDS_MAX = 12;

    private static final Formatter FORMATTER = Formatter.createFormatter(JavaFormatterOptions.builder()
            .style(JavaFormatterOptions.Style.PALANTIR)
            .build());

    private Format() {}

    static Source of(String text) throws FormatterException {
        Set<String> seen = new HashSet<>();
        String next = text;
        for (int round = 0; round < ROUNDS_MAX; round++) {
            Source formatted = Source.parse(FORMATTER.formatSourceAndFixImports(next));
            Braces braces = new Braces(formatted);
            boolean unchanged = formatted.text().equals(next);
            next = braces.corrected();
            // The formatter breaks long call chains even where they fit, so removed braces may come back.
            boolean cycle = !seen.add(formatted.text());
            if (!braces.anyMissing() && (cycle || (unchanged && next.equals(formatted.text())))) return formatted;
        }
        throw new FormatterException("the layout does not settle; simplify the statement that keeps changing");
    }
}
