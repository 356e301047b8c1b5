package io.binnacle.prove;

import io.binnacle.prove.process.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The last section of {@code docs/proof.md}. Every part that fails gets a row there, until a commit that explains the
 * failure deletes it, and its proof does not hold meanwhile. This goes for all failures, since a failure's text does
 * not show for certain whether data was lost. Not thread-safe.
 */
final class OpenFailures {
    private static final String HEADING = "## Unexplained failures\n";
    private static final String NONE = "There are none.\n";
    private static final String HEAD = "| proof | seed | commit | what failed |\n|---|---:|---|---|\n";
    /** Those lines however an editor has aligned them, and empty ones. */
    private static final Pattern NO_FAILURE = Pattern.compile("There are none[.]|\\| *proof *\\|.*|[-|: ]*");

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

        /** A failure of our server under further options also counts against the plain proof. */
        boolean refutes(String run) {
            return proof.equals(run) || (proof.startsWith(run + " --") && !proof.contains("--server etcd"));
        }

        String row() {
            return "| " + String.join(" | ", "`" + proof + "`", seed, commit, what) + " |\n";
        }
    }

    private final String above;
    private final List<Failure> failures = new ArrayList<>();

    OpenFailures(String page) {
        int heading = page.indexOf(HEADING);
        if (heading < 0) throw new IllegalArgumentException("docs/proof.md lacks the line " + HEADING.strip());
        above = page.substring(0, heading);
        page.substring(heading + HEADING.length())
                .lines()
                .filter(line -> !NO_FAILURE.matcher(line).matches())
                .map(Failure::read)
                .forEach(failures::add);
    }

    /** Keeps the beginning of a part's report, without the members' logs and this machine's folders. */
    void add(String proof, long seed, String commit, String report) {
        String text = report.strip()
                .lines()
                .takeWhile(line -> !line.startsWith("---"))
                .collect(Collectors.joining(" "))
                .replace(Repository.root() + "/", "")
                .replaceAll(TEMPORARY_FOLDER, "…")
                .replace('|', '/')
                .replace('`', '\'');
        String what = "`" + (text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "…" : text) + "`";
        failures.add(new Failure(proof, Long.toString(seed), commit, what));
    }

    /** The first failure that keeps this proof from holding. Its name includes the options that it is run with. */
    Optional<String> against(String proof) {
        return failures.stream()
                .filter(failure -> failure.refutes(proof))
                .findFirst()
                .map(failure -> failure.what + " (seed " + failure.seed + ")");
    }

    String page() {
        String rows = failures.stream().map(Failure::row).collect(Collectors.joining());
        return above + HEADING + "\n" + (rows.isEmpty() ? NONE : HEAD + rows);
    }
}
