package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.prove.process.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        table.put("kill", 1, 300, 300, "bbb");

        assertThat(table.page()).isEqualTo(pageOfAaa().replace("holds", "holds, run on bbb"));
    }

    @Test
    void provingAnotherCommitDropsAllVerdicts() {
        RunTable table = new RunTable(pageOfAaa(), "bbb");
        table.moveTo("bbb");

        assertThat(table.page()).contains("Commit `bbb`.").doesNotContain("holds", "aaa");
    }

    @Test
    void aFailureOutlivesRepeatsAndNewCommitsWhileItsCauseIsNotShown() {
        RunTable table = new RunTable(pageWithAFailure(), "bbb");
        table.moveTo("bbb");

        assertThat(table.page()).contains("| `kill` | – | – | REFUTED");
        assertThat(table.put("kill", 1, 300, 300, "bbb"))
                .isEqualTo("REFUTED: `round 3: 7 writes lost / 'k'` (seed 11); cause not shown. 300 of 300 have held");
        assertThat(table.put("swap", 1, 100, 100, "bbb")).isEqualTo("holds");
        assertThat(table.page()).endsWith("| `kill` | 11 | aaa | `round 3: 7 writes lost / 'k'` |\n");
        assertThat(new RunTable(table.page(), "bbb").page()).isEqualTo(table.page());
    }

    @Test
    void aFailureEndsAnEarlierVerdictEvenIfItsRunNeverGivesOne() {
        RunTable table = new RunTable(pageWithAFailure(), "aaa");

        assertThat(table.verdict("kill", 1, 300)).isEmpty();
        assertThat(table.page()).contains("| `kill` | – | – | REFUTED").doesNotContain("holds");
    }

    @Test
    void aFailureUnderFurtherOptionsRefutesItsProofUnlessItIsEtcds() {
        RunTable table = new RunTable(pageOfAaa(), "aaa");
        table.addFailure("kill --server etcd", 11, "aaa", "7 writes lost");
        assertThat(table.verdict("kill", 1, 300)).contains("holds");

        table.addFailure("kill --processors 4", 11, "aaa", "7 writes lost");
        assertThat(table.verdict("kill", 1, 300)).isEmpty();
        table.moveTo("bbb");
        assertThat(table.put("kill", 1, 300, 300, "bbb")).startsWith("REFUTED");
    }

    @Test
    void aProofCanHoldAgainOnceItsFailureIsDeleted() {
        RunTable table = new RunTable(pageWithAFailure().replaceAll("(?m)^\\| `kill` \\| 11 .*\n", ""), "aaa");

        assertThat(table.verdict("kill", 1, 300)).isEmpty();
        assertThat(table.put("kill", 1, 300, 300, "aaa")).isEqualTo("holds");
        assertThat(table.page()).isEqualTo(pageOfAaa());
    }

    @Test
    void aFailureThatHappensAgainGetsAnotherRow() {
        RunTable table = new RunTable(pageWithAFailure(), "aaa");
        table.addFailure("kill", 11, "aaa", "round 3: 7 writes lost | `k`");

        assertThat(table.page().lines().filter(line -> line.startsWith("| `kill` | 11 |")))
                .hasSize(2);
    }

    @Test
    void aFailureNamesNoFolderOfThisMachine(@TempDir Path temp) {
        RunTable table = new RunTable(pageOfAaa(), "aaa");
        table.addFailure(
                "kill", 1, "aaa", Repository.root().resolve("bin/etcd") + " cannot open " + temp.resolve("db"));

        assertThat(table.page()).contains("| `bin/etcd cannot open …/db` |");
    }

    @Test
    void aRunThatFailedDoesNotHoldEvenIfItsFailureIsGone() {
        assertThat(new RunTable(pageOfAaa(), "aaa").put("kill", 1, 300, 290, "aaa"))
                .isEqualTo("REFUTED: only 290 of 300 have held");
    }

    @Test
    void aFailureThatWasEditedOutOfShapeIsNotDropped() {
        assertThatThrownBy(() -> new RunTable(pageWithAFailure().replace("| 11 |", "|"), "aaa"))
                .hasMessageContainingAll("four cells", "7 writes lost");
    }

    @Test
    void aFailureStaysIfAnEditorHasAlignedItsTable() {
        String aligned = pageWithAFailure()
                .replace("| failed proof |", "| failed proof  |")
                .replace("` | 11", "`  | 11");

        assertThat(new RunTable(aligned, "aaa").page()).isEqualTo(pageWithAFailure());
    }

    @Test
    void noProofOfTheRealPageHoldsBesideAnOpenFailure() throws IOException {
        String page = Files.readString(Repository.root().resolve("docs/proof.md"));
        assertThat(new RunTable(page, "aaa").page()).isEqualTo(page);
        Pattern.compile("(?m)^(\\| `[^`]+` \\|) \\d+ \\| \\w+ \\| `.*` \\|$")
                .matcher(page)
                .results()
                .forEach(open -> assertThat(page)
                        .doesNotContainPattern(Pattern.quote(open.group(1)) + " \\d+ \\| \\d+ \\| holds"));
    }

    private static String pageWithAFailure() {
        RunTable table = new RunTable(pageOfAaa(), "aaa");
        table.addFailure("kill", 11, "aaa", "\nround 3:\n7 writes lost | `k`\n--- m0, running\na line of the log");
        return table.page();
    }

    @Test
    void theRealPageEndsWithTheSectionThatIsRewritten() throws IOException {
        assertThat(Files.readAllLines(Repository.root().resolve("docs/proof.md")))
                .filteredOn(line -> line.startsWith("#"))
                .endsWith("## Results");
    }

    private static String pageOfAaa() {
        RunTable table = new RunTable(ABOVE + "\n| `fuzz` | older |\n", "aaa");
        table.put("kill", 1, 300, 300, "aaa");
        return table.page();
    }
}
