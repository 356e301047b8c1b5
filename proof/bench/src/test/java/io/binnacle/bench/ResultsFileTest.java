package io.binnacle.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.bench.scenario.Scenario;
import io.binnacle.bench.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsFileTest {

    private static final Path RECORDED = Path.of("RESULTS.md");

    @TempDir
    Path directory;

    @Test
    void aScenarioThatRunsAgainReplacesItsOwnSectionOnly() throws IOException {
        replace("put", "old put\n\n| a | b |\n");
        replace("get", "a get");

        assertThat(replace("put", "new put"))
                .startsWith("# Benchmark results\n")
                .contains("## get\n\na get\n")
                .endsWith("## put\n\nnew put\n")
                .doesNotContain("old put");
    }

    @Test
    void theSummaryComesFirstAndFollowsTheSections() throws IOException {
        replace("put-lone", table("Binnacle", "etcd", "9 (8–10) | 3 (2–4) | 3.00 (2.50–4.00) | Binnacle"));

        String page = replace("put-lone", table("Binnacle", "etcd", "2 (1–3) | 4 (3–5) | 0.500 (0.333–0.600) | etcd"));

        assertThat(page.substring(0, page.indexOf("## ")))
                .contains("| [put-lone](#put-lone) | one client, puts | requests/s | 2 | 4 | 0.500 (0.333–0.600) | etcd"
                        + " |\n")
                .doesNotContain("3.00")
                .containsPattern("Without a recorded run: put, .*lists")
                .doesNotContainPattern("Without a recorded run: .*put-lone");
    }

    @Test
    void aFailedRunAndOneWithoutEtcdStayOutOfTheSummary() throws IOException {
        replace("put", table("Binnacle", "etcd", "9 | 3 | 3.00 | Binnacle") + Comparison.FAILED + "puts were lost");

        assertThat(replace("get", table("Binnacle A", "Binnacle B", "9 | 3 | 3.00 | Binnacle A")))
                .doesNotContain("[put]", "[get]");
    }

    @Test
    void everyRowOfTheSummaryNamesAScenarioAndOneOfItsRecordedFigures() throws IOException {
        String[] sections = Files.readString(RECORDED).split("\n## ", -1);
        for (Summary.Row row : Summary.ROWS) {
            assertThat(Scenarios.all()).extracting(Scenario::name).contains(row.scenario());
            assertThat(sections)
                    .filteredOn(section -> section.startsWith(row.scenario() + "\n"))
                    .allMatch(section -> section.contains("\n| " + row.figure() + " |"));
        }
    }

    @Test
    void theRepositorysPageHasACurrentSummaryAndOnlyCleanCommits() throws IOException {
        Path copy = Files.copy(RECORDED, directory.resolve("copy.md"));

        List<String> dropped = new ResultsFile(copy).keepCommits(commit -> commit.matches("[0-9a-f]+"));

        assertThat(dropped).isEmpty();
        assertThat(tables(RECORDED)).isEqualTo(tables(copy));
    }

    private static List<String> tables(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("|"))
                .toList();
    }

    private static String table(String a, String b, String cells) {
        return Comparison.columns(a, b) + "\n|---|---:|---:|---:|---|\n| requests/s | " + cells + " |\n";
    }

    private String replace(String scenario, String body) throws IOException {
        Path page = directory.resolve("RESULTS.md");
        new ResultsFile(page).replace(scenario, body);
        return Files.readString(page);
    }
}
