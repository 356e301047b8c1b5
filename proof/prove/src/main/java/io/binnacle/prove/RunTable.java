package io.binnacle.prove;

import io.binnacle.prove.process.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The last section of {@code docs/proof.md}: one commit above one table, with a row for every proof. A row that was run
 * on other commits names them. Not thread-safe.
 *
 * <p>Every part that fails gets a row in a second table, until a commit that explains the failure deletes it. The row
 * outlives every repeat and every new table, and its proof does not hold meanwhile. This goes for all failures, since a
 * failure's text does not show for certain whether data was lost.
 */
final class RunTable {
    static final String HOLDS = "holds";

    private static final String HEADING = "## Results\n";
    private static final Pattern COMMIT = Pattern.compile("(?m)^Commit `(\\w+)`");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\| (.*) \\|$");

    private static final String FAILURES_START = "| failed proof";
    private static final String FAILURES = FAILURES_START + " | seed | commit | what failed |\n";
    private static final int TEXT_MAX = 240;
    private static final String TEMPORARY_FOLDER =
            "(?<![\\w/])" + Pattern.quote(Path.of(System.getProperty("java.io.tmpdir")) + "/") + "[\\w-]+";

    private record Failure(String proof, String seed, String commit, String what) {
        static Failure read(String row) {
            String[] cells = row.strip().split("\\s*\\|\\s*", -1);
            if (cells.length != 6)
                throw new IllegalArgumentException("docs/proof.md: a failure needs four cells: " + row);
            return new Failure(cells[1].replace("`", ""), cells[2], cells[3], cells[4]);
        }

        /** A failure of our server under further options also counts against the proof's plain row. */
        boolean refutes(String row) {
            return proof.equals(row) || (proof.startsWith(row + " --") && !proof.contains("--server etcd"));
        }

        String row() {
            return "| " + String.join(" | ", "`" + proof + "`", seed, commit, what) + " |\n";
        }
    }

    private final String above;
    private final List<Failure> failures = new ArrayList<>();
    /** The other cells of each row, by its first. */
    private final Map<String, String> rows = new LinkedHashMap<>();

    private String commit;

    /** Reads the page's table. If that has no commit above it, begins an empty one for {@code otherwise}. */
    RunTable(String page, String otherwise) {
        int heading = page.indexOf(HEADING);
        if (heading < 0) throw new IllegalArgumentException("docs/proof.md lacks the line " + HEADING.strip());
        above = page.substring(0, heading);
        int second = page.indexOf(FAILURES_START, heading);
        String section = page.substring(heading, second < 0 ? page.length() : second);
        page.substring(heading + section.length())
                .lines()
                .skip(2)
                .filter(line -> !line.isBlank())
                .map(Failure::read)
                .forEach(failures::add);
        commit = otherwise;
        clear();
        Matcher named = COMMIT.matcher(section);
        if (named.find()) {
            commit = named.group(1);
            ROW.matcher(section).results().forEach(row -> rows.put(row.group(1), row.group(2)));
        }
    }

    /** Makes this the table of that commit. Of another commit's table, only the failures stay. */
    void moveTo(String proved) {
        if (commit.equals(proved)) return;
        commit = proved;
        clear();
        failures.forEach(this::refute);
    }

    /** Keeps the beginning of a part's report, without the members' logs and this machine's folders. */
    void addFailure(String proof, long seed, String onCommit, String report) {
        String text = report.strip()
                .lines()
                .takeWhile(line -> !line.startsWith("---"))
                .collect(Collectors.joining(" "))
                .replace(Repository.root() + "/", "")
                .replaceAll(TEMPORARY_FOLDER, "…")
                .replace('|', '/')
                .replace('`', '\'');
        String what = "`" + (text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "…" : text) + "`";
        Failure failure = new Failure(proof, Long.toString(seed), onCommit, what);
        failures.add(failure);
        refute(failure); // the run may be ended before it gives a verdict, and an earlier one must not stand then
    }

    private void refute(Failure failure) {
        rows.replaceAll((row, cells) -> failure.refutes(row) ? "– | – | REFUTED: see the failure below" : cells);
    }

    /** Records that so much of the count has held, and returns the verdict. */
    String put(String proof, long seed, int count, int held, String commits) {
        List<Failure> open =
                failures.stream().filter(failure -> failure.refutes(proof)).toList();
        String verdict = HOLDS;
        if (!open.isEmpty()) {
            verdict = "REFUTED: %s (seed %s); cause not shown. %d of %d have held"
                    .formatted(
                            open.getFirst().what,
                            open.stream().map(Failure::seed).distinct().collect(Collectors.joining(", ")),
                            held,
                            count);
        } else if (held < count) { // its failure was removed while the run went on
            verdict = "REFUTED: only %d of %d have held".formatted(held, count);
        }
        rows.put(proof, extent(seed, count) + verdict + (commits.equals(commit) ? "" : ", run on " + commits));
        return verdict;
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
        if (!failures.isEmpty()) page.append("\n" + FAILURES + "|---|---:|---|---|\n");
        failures.forEach(failure -> page.append(failure.row()));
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
