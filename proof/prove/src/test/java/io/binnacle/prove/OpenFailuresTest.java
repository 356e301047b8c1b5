package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.prove.process.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFailuresTest {

    private static final String CLEAN =
            "# Proofs\n\n| `swap` | a claim |\n\n## Unexplained failures\n\nThere are none.\n";
    private static final String ROW = "| `kill` | 11 | aaa | `round 3: 7 writes lost / 'k'` |\n";

    private static String withAFailure(String page) {
        OpenFailures failures = new OpenFailures(page);
        failures.add("kill", 11, "aaa", "\nround 3:\n7 writes lost | `k`\n--- m0, running\na line of the log");
        return failures.page();
    }

    @Test
    void aFailureInThePageRefutesItsProofAndNoOther() {
        String page = withAFailure(CLEAN);

        assertThat(page).endsWith(ROW).doesNotContain("none");
        assertThat(new OpenFailures(page).against("kill")).contains("`round 3: 7 writes lost / 'k'` (seed 11)");
        assertThat(new OpenFailures(page).against("swap")).isEmpty();
    }

    @Test
    void aFailureUnderFurtherOptionsRefutesItsProofUnlessItIsEtcds() {
        OpenFailures failures = new OpenFailures(CLEAN);
        failures.add("kill --server etcd", 11, "aaa", "7 writes lost");
        assertThat(failures.against("kill")).isEmpty();
        assertThat(failures.against("kill --server etcd")).isPresent();

        failures.add("kill --processors 4", 11, "aaa", "7 writes lost");
        assertThat(failures.against("kill")).isPresent();
    }

    @Test
    void aProofCanHoldAgainOnceItsFailureIsDeleted() {
        OpenFailures failures = new OpenFailures(withAFailure(CLEAN).replace(ROW, ""));

        assertThat(failures.against("kill")).isEmpty();
        assertThat(failures.page()).isEqualTo(CLEAN);
    }

    @Test
    void aFailureThatHappensAgainGetsAnotherRow() {
        assertThat(withAFailure(withAFailure(CLEAN))).endsWith(ROW + ROW);
    }

    @Test
    void aFailureNamesNoFolderOfThisMachine(@TempDir Path temp) {
        OpenFailures failures = new OpenFailures(CLEAN);
        failures.add("kill", 1, "aaa", Repository.root().resolve("bin/etcd") + " cannot open " + temp.resolve("db"));

        assertThat(failures.page()).contains("| `bin/etcd cannot open …/db` |");
    }

    @Test
    void aFailureThatWasEditedOutOfShapeIsNotDropped() {
        assertThatThrownBy(() -> new OpenFailures(withAFailure(CLEAN).replace("| 11 |", "|")))
                .hasMessageContainingAll("four cells", "7 writes lost");
    }

    @Test
    void aRowThatIsAddedByHandCountsWithoutAHead() {
        assertThat(new OpenFailures(CLEAN + ROW).page()).isEqualTo(withAFailure(CLEAN));
    }

    @Test
    void aFailureStaysIfAnEditorHasAlignedItsTable() {
        String aligned = withAFailure(CLEAN).replace("| proof |", "| proof  |").replace("` | 11", "`  | 11");

        assertThat(new OpenFailures(aligned).page()).isEqualTo(withAFailure(CLEAN));
    }

    @Test
    void theRealPageLosesNothingWhenItIsRewritten() throws IOException {
        String page = Files.readString(Repository.root().resolve("docs/proof.md"));

        assertThat(new OpenFailures(page).page()).isEqualTo(page);
    }
}
