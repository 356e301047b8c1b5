package io.binnacle.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.bench.operations.Cost;
import io.binnacle.bench.operations.Operation;
import io.binnacle.bench.operations.Shape;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class OperationTableTest {

    private final OperationTable table = new OperationTable(List.of("etcd", "old"));

    @Test
    void theWorstRatioComesFirstWhicheverSideItIsTo() {
        table.add("quick", List.of(turns(1, 1, 1), turns(4, 4, 4), turns(2, 2, 2)));
        table.add("behind the old", List.of(turns(3, 3, 3), turns(6, 6, 6), turns(1, 1, 1)));
        table.add("behind etcd", List.of(turns(2, 2, 2), turns(1, 1, 1), turns(2, 2, 2)));

        assertThat(table.text())
                .containsSubsequence("| behind the old |", "| behind etcd |", "| quick |")
                .endsWith("| **the median operation** | | 0.500 | 1.00 |\n");
    }

    @Test
    void aRatioIsTheMedianOfThePairsAndNotTheRatioOfTheMedians() {
        String line = table.add("get", List.of(turns(1, 2, 9), turns(4, 1, 3), List.of()));

        assertThat(line).isEqualTo("| get | 2.00 | 2.00 (2.00) | – (–) |");
    }

    @Test
    void onlyAQuarterMoreThanTheEarlierCommitInEachPairIsARegression() {
        table.add("each pair", List.of(turns(5, 10, 5), turns(9, 19, 9), turns(4, 8, 1)));
        table.add("two pairs", List.of(turns(9, 9, 4.9), turns(19, 19, 9), turns(4, 4, 4)));
        table.add("only to etcd", List.of(turns(9, 9, 9), turns(1, 1, 1), turns(9, 9, 9)));
        table.add("new", List.of(turns(9, 9, 9), List.of(), List.of()));

        assertThat(table.failures()).containsExactly("each pair is a quarter slower than on old in each run");
    }

    @Test
    void operationsHaveNamesOfTheirOwnThatNoSeedChanges() {
        assertThat(Shape.drawn(1, 1)).isEqualTo(Shape.drawn(1, 1)).isNotEqualTo(Shape.drawn(2, 1));
        assertThat(names(1)).doesNotHaveDuplicates().isEqualTo(names(2));
    }

    private static List<String> names(long seed) {
        return Operation.all(Shape.drawn(seed, 1)).stream().map(Operation::name).toList();
    }

    private static List<Cost> turns(double... millis) {
        return DoubleStream.of(millis)
                .mapToObj(each -> new Cost(each * 1e6, each * 1e6))
                .toList();
    }
}
