package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.process.Repository;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class RunTableTest {

    private static final String ABOVE = "# Proofs\n\n| `swap` | a claim |\n\n## Results\n";

    @Test
    void aNewTableHasOneCommitAndARowForEveryProof() {
        assertThat(pageOfAaa())
                .startsWith(ABOVE + "\nCommit `aaa`.")
                .contains("| `kill` | 1 | 300 | holds |\n", "| `swap` | – | – | not run |\n")
                .doesNotContain("older");
        for (Proof proof : Proof.values()) assertThat(pageOfAaa()).contains("| `" + proof.word() + "` |");
    }

    @Test
    void aLaterSittingFindsOnlyTheVerdictsOfItsSeedAndCount() {
        RunTable table = new RunTable(pageOfAaa(), "aaa");
        table.moveTo("aaa");

        assertThat(table.verdict("kill", 1, 300)).contains("holds");
        assertThat(table.verdict("kill", 1, 30)).isEmpty();
        assertThat(table.verdict("swap", 1, 300)).isEmpty();
    }

    @Test
    void aProofThatIsRunAgainAfterAFixNamesItsCommit() {
        RunTable table = new RunTable(pageOfAaa(), "bbb");
        table.put("kill", 1, 300, "holds", "bbb");

        assertThat(table.page()).isEqualTo(pageOfAaa().replace("holds", "holds, run on bbb"));
    }

    @Test
    void provingAnotherCommitDropsAllVerdicts() {
        RunTable table = new RunTable(pageOfAaa(), "bbb");
        table.moveTo("bbb");

        assertThat(table.page()).contains("Commit `bbb`.").doesNotContain("holds", "aaa");
    }

    @Test
    void theRealPageEndsWithTheSectionThatIsRewritten() throws IOException {
        assertThat(Files.readAllLines(Repository.root().resolve("docs/proof.md")))
                .filteredOn(line -> line.startsWith("#"))
                .endsWith("## Results");
    }

    private static String pageOfAaa() {
        RunTable table = new RunTable(ABOVE + "\n| `fuzz` | older |\n", "aaa");
        table.put("kill", 1, 300, "holds", "aaa");
        return table.page();
    }
}
