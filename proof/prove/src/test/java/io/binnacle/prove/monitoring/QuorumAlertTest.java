package io.binnacle.prove.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Evaluates the lost-members alert for each cluster size. It must fire when no further member can be lost, and never
 * while all are up.
 */
final class QuorumAlertTest {
    private static final int SIZE_MAX = 7;
    private static final String LOST = "count by (job) (up{job=\"etcd\"} == 0)";
    private static final String SIZE = "count by (job) (up{job=\"etcd\"})";

    @Test
    void theAlertFiresWhereOneMoreMemberLostLeavesNoQuorum() throws Exception {
        List<String> rules = Files.readAllLines(Repository.root().resolve("packages/prometheus/etcd.rules.yaml"));
        String rule = rules.stream()
                .filter(line -> line.contains("expr: " + LOST))
                .findFirst()
                .orElseThrow();
        // The rest is arithmetic that awk can evaluate once floor is renamed. A count of zero yields no series, so it
        // never fires.
        String arithmetic = rule.strip()
                .substring("expr: ".length())
                .replace(LOST, "lost")
                .replace(SIZE, "size")
                .replace("floor", "int");
        String program = "BEGIN { for (size = 1; size <= " + SIZE_MAX
                + "; size++) for (lost = 1; lost <= size; lost++) " + "if (" + arithmetic + ") print size, lost }";

        List<String> expected = new ArrayList<>();
        for (int size = 1; size <= SIZE_MAX; size++) {
            int quorum = size / 2 + 1;
            for (int lost = 1; lost <= size; lost++) {
                if (size - lost - 1 < quorum) expected.add(size + " " + lost);
            }
        }
        assertThat(ToolRun.of("awk", program).output().lines()).containsExactlyElementsOf(expected);
    }
}
