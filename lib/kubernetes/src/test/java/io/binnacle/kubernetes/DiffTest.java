package io.binnacle.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DiffTest {
    @Test
    void distantChangesGetHunksOfTheirOwn() {
        String before = numbers(20, "");
        Diff diff = Diff.of(before, before.replace("\n1\n", "\none\n").replace("\n15\n", "\n"));
        assertThat(diff.unified()).isEqualTo("""
            @@ -1,5 +1,5 @@
             0
            -1
            +one
             2
             3
             4
            @@ -13,7 +13,6 @@
             12
             13
             14
            -15
             16
             17
             18
            """);
        assertThat(Diff.of("", "a\n").unified()).isEqualTo("@@ -0,0 +1,1 @@\n+a\n");
    }

    @Test
    void aScriptHoldsBothTextsAndIsAsShortAsAny() {
        Random random = Seed.random();
        for (int left = Seed.count(3000); left > 0; left--) {
            List<String> from = lines(random);
            List<String> to = lines(random);
            List<Diff.Line> script = EditScript.between(from, to);
            assertThat(without('+', script)).isEqualTo(from);
            assertThat(without('-', script)).isEqualTo(to);
            assertThat(script).hasSize(from.size() + to.size() - longestCommon(from, to));
        }
    }

    @Test
    void textsWithNothingInCommonAreReplacedAndCut() {
        Diff diff = Diff.of(numbers(50_000, "a"), numbers(50_000, "b"));
        assertThat(diff.truncated()).isTrue();
        assertThat(diff.hunks().getFirst().lines()).allMatch(line -> line.op() == '-');
        assertThat(diff.hunks().getFirst().lines()).hasSize(Diff.SHOWN_LINES_MAX);
        String many = "\n".repeat(Diff.COMPARED_LINES_MAX);
        assertThat(Diff.of(many + "a", many + "b").unified()).isEqualTo("(too long to compare in full)\n");
    }

    private static String numbers(int count, String suffix) {
        return IntStream.range(0, count).mapToObj(i -> i + suffix + "\n").collect(Collectors.joining());
    }

    private static List<String> lines(Random random) {
        return random.ints(random.nextInt(12), 0, 4).mapToObj(Integer::toString).toList();
    }

    private static List<String> without(char sign, List<Diff.Line> script) {
        return script.stream()
                .filter(line -> line.op() != sign)
                .map(Diff.Line::text)
                .toList();
    }

    private static int longestCommon(List<String> from, List<String> to) {
        int[][] best = new int[from.size() + 1][to.size() + 1];
        for (int x = 0; x < from.size(); x++) {
            for (int y = 0; y < to.size(); y++) {
                best[x + 1][y + 1] =
                        from.get(x).equals(to.get(y)) ? best[x][y] + 1 : Math.max(best[x][y + 1], best[x + 1][y]);
            }
        }
        return best[from.size()][to.size()];
    }
}
