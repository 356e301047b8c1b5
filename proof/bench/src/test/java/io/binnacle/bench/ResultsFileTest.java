package io.binnacle.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.bench.scenario.Figures;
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
    void aServerThatWasNotMeasuredGetsNoColumn() {
        Comparison alone = new Comparison("Binnacle", "etcd");
        Comparison both = new Comparison("Binnacle", "etcd");

        alone.add(seconds(2), new Figures());
        both.add(seconds(2), seconds(4));

        assertThat(alone.table()).isEqualTo("| figure | Binnacle |\n|---|---:|\n| seconds | 2.00 |\n");
        assertThat(both.table()).contains("| seconds | 2.00 | 4.00 | 0.500 | Binnacle |");
    }

    @Test
    void theRepositorysPageIsAsWrittenAndHasOnlyCleanCommits() throws IOException {
        Path copy = Files.copy(RECORDED, directory.resolve("copy.md"));

        List<String> dropped = new ResultsFile(copy).keepCommits(commit -> commit.matches("[0-9a-f]+"));

        assertThat(dropped).isEmpty();
        assertThat(RECORDED).hasSameTextualContentAs(copy);
    }

    private static Figures seconds(double value) {
        Figures figures = new Figures();
        figures.less("seconds", value);
        return figures;
    }

    private String replace(String scenario, String body) throws IOException {
        Path page = directory.resolve("RESULTS.md");
        new ResultsFile(page).replace(scenario, body);
        return Files.readString(page);
    }
}
