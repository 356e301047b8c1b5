package io.binnacle.bench;

import io.binnacle.bench.scenario.Scenario;
import io.binnacle.bench.scenario.Scenarios;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table at the top of a results page. Its figures are copied from the sections, so the two cannot disagree. */
final class Summary {

    /** A figure of a scenario, with the load in a few words. */
    record Row(String scenario, String load, String figure) {}

    /** Slow disks and ordinary loads come first, then the best cases, then the costs. */
    static final List<Row> ROWS = List.of(
            new Row("disks", "three members on slow disks", "all 10 ms: write p50 ms"),
            new Row("disks", "three members on slow disks", "all 10 ms: read p50 ms"),
            new Row("disks", "three members on slow disks", "the leader's 100 ms: write p50 ms"),
            new Row("disks", "three members on slow disks", "a follower's 100 ms: write p99 ms"),
            new Row("everyday", "100 writes and 100 reads a second", "young: CPU % of a core"),
            new Row("everyday", "100 writes and 100 reads a second", "warm: CPU % of a core"),
            new Row("everyday", "100 writes and 100 reads a second", "warm: anonymous MB"),
            new Row("large", "three members of 10 GB", "warm: write p50 ms"),
            new Row("large", "three members of 10 GB", "compaction: write p99 ms"),
            new Row("restarts", "30 restarts at 500 writes a second", "writes failed"),
            new Row("tool-put", "etcd's tool, 1,000 clients, puts to random keys", "requests/s"),
            new Row("tool-range", "etcd's tool, 1,000 clients, gets of one key", "requests/s"),
            new Row("put-random", "1,000 in flight, puts to random keys", "requests/s"),
            new Row("put-lone", "one client, puts", "requests/s"),
            new Row("put", "best case: 1,000 in flight, puts to one key", "requests/s"),
            new Row("get", "best case: 1,000 in flight, gets of one key", "requests/s"),
            new Row("start-three", "three new members", "TLS: start to all healthy ms"),
            new Row("put", "1,000 in flight, puts to one key", "peak anonymous MB"),
            new Row("million-keys", "a million keys of 1 KiB", "settled anonymous MB"));

    private static final String COLUMNS = Comparison.columns(Contender.BINNACLE, Contender.ETCD);

    private Summary() {}

    /** Summarizes the sections, given by scenario. Those with a failed check or other servers give no row. */
    static String of(Map<String, String> sections) {
        StringBuilder text = new StringBuilder("""
            | scenario | load | figure | Binnacle | etcd | Binnacle / etcd | better |
            |---|---|---|---:|---:|---:|---|
            """);
        for (Row row : ROWS) {
            line(sections.getOrDefault(row.scenario(), ""), row.figure())
                    .ifPresent(line -> text.append(
                            "| [%1$s](#%1$s) | %2$s %3$s\n".formatted(row.scenario(), row.load(), mediansOf(line))));
        }
        List<String> missing = Scenarios.all().stream()
                .map(Scenario::name)
                .filter(name -> !sections.containsKey(name))
                .toList();
        if (!missing.isEmpty()) text.append("\nWithout a recorded run: " + String.join(", ", missing) + ".\n");
        return text.toString();
    }

    private static Optional<String> line(String section, String figure) {
        if (!section.contains(COLUMNS) || section.contains(Comparison.FAILED)) return Optional.empty();
        return section.lines()
                .filter(line -> line.startsWith("| " + figure + " |"))
                .findFirst();
    }

    /** Drops the ranges of the two servers. The ratio keeps its range, which shows how far to trust it. */
    private static String mediansOf(String line) {
        return line.replaceAll(" \\([^)]*\\)(?=( \\|[^|]*){2,} \\|$)", "");
    }
}
