package io.binnacle.prove;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last section of {@code docs/proof.md}: one commit above one table, with a row for every proof. A row that was run
 * on other commits names them. Not thread-safe.
 */
final class RunTable {
    private static final String HEADING = "## Results\n";
    private static final Pattern COMMIT = Pattern.compile("(?m)^Commit `(\\w+)`");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\| (.*) \\|$");

    private final String above;
    /** The other cells of each row, by its first. */
    private final Map<String, String> rows = new LinkedHashMap<>();

    private String commit;

    /** Reads the page's table. If that has no commit above it, begins an empty one for {@code otherwise}. */
    RunTable(String page, String otherwise) {
        int heading = page.indexOf(HEADING);
        if (heading < 0) throw new IllegalArgumentException("docs/proof.md lacks the line " + HEADING.strip());
        above = page.substring(0, heading);
        String section = page.substring(heading);
        commit = otherwise;
        clear();
        Matcher named = COMMIT.matcher(section);
        if (named.find()) {
            commit = named.group(1);
            ROW.matcher(section).results().forEach(row -> rows.put(row.group(1), row.group(2)));
        }
    }

    /** Makes this the table of that commit. The rows of another commit's table are dropped. */
    void moveTo(String proved) {
        if (!commit.equals(proved)) clear();
        commit = proved;
    }

    void put(String proof, long seed, int count, String verdict, String commits) {
        rows.put(proof, extent(seed, count) + verdict + (commits.equals(commit) ? "" : ", run on " + commits));
    }

    /** The verdict of the proof, if it was run from this seed and at this count. */
    Optional<String> verdict(String proof, long seed, int count) {
        String extent = extent(seed, count);
        return Optional.ofNullable(rows.get(proof))
                .filter(cells -> cells.startsWith(extent))
                .map(cells -> cells.substring(extent.length()));
    }

    String page() {
        StringBuilder page = new StringBuilder(above).append(HEADING);
        page.append("""

            Commit `%s`. A proof that was run again after a later fix names its own commits.
            `bin/prove PROOF --seed FIRST --count COUNT` repeats a row.

            | proof | first seed | count | verdict |
            |---|---:|---:|---|
            """.formatted(commit));
        rows.forEach((proof, cells) -> page.append("| `" + proof + "` | " + cells + " |\n"));
        return page.toString();
    }

    private void clear() {
        rows.clear();
        for (Proof proof : Proof.values()) rows.put(proof.word(), "– | – | not run");
    }

    private static String extent(long seed, int count) {
        return seed + " | " + count + " | ";
    }
}
