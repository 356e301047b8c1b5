package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunTableTest {

    private static final String BEFORE = """
        # Proofs

        | date | proof | server | commit | seeds | count | verdict |
        |---|---|---|---|---|---|---|
        | 2026-01-01 | kill | binnacle | aaa | 1–300 | 300 | holds |
        | 2026-01-01 | kill | etcd 3.7.3 | aaa | 1–300 | 300 | holds |
        """;

    @Test
    void aNewRunTakesThePlaceOfTheLastOneOfItsProofAndServer() {
        String line = RunTable.line("2026-01-02", "kill", "binnacle", "bbb", 7, 10, "REFUTED after 3");

        String after = RunTable.with(BEFORE, line);

        assertThat(line).isEqualTo("| 2026-01-02 | kill | binnacle | bbb | 7–16 | 10 | REFUTED after 3 |");
        assertThat(after)
                .isEqualTo(BEFORE.replace("| 2026-01-01 | kill | binnacle | aaa | 1–300 | 300 | holds |", line));
    }

    @Test
    void theFirstRunOfAProofComesLast() {
        String line = RunTable.line("2026-01-02", "swap", "binnacle", "bbb", 1, 2, "holds");

        assertThat(RunTable.with(BEFORE, line)).isEqualTo(BEFORE + line + "\n");
    }
}
