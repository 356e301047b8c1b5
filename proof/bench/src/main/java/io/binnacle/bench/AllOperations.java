package io.binnacle.bench;

import io.binnacle.bench.operations.Operation;
import io.binnacle.bench.operations.Programs;
import io.binnacle.bench.operations.Shape;
import io.binnacle.bench.operations.Site;
import io.binnacle.bench.operations.Site.Cost;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs {@code bin/bench all}. The sites of all programs stand side by side, and take turns at each operation, so that
 * the turns of a pair are seconds apart. A first turn warms each site up, and does not count. A tool has none.
 *
 * @param programs ours, etcd's, and perhaps those of earlier commits
 */
record AllOperations(Options options, List<Programs> programs, Path work, PrintStream out) {

    static final String NAME = "all";
    static final String ABOUT =
            "every feature through every interface, on a warm member or three, with sizes from a seed";

    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    OperationTable run() throws IOException, InterruptedException {
        Shape shape = Shape.drawn(options.seed(), options.part());
        out.println("seed " + options.seed() + ": " + shape);
        OperationTable table =
                new OperationTable(programs.stream().skip(1).map(Programs::name).toList());
        for (int members : new int[] {1, 3}) {
            List<Operation> chosen = Operation.all(shape).stream()
                    .filter(each -> each.route().members() == members
                            && options.only().matcher(each.name()).find())
                    .filter(programs.getFirst()::canRun)
                    .toList();
            if (!chosen.isEmpty()) onSites(new ArrayList<>(), members, shape, chosen, table);
        }
        return table;
    }

    /** Starts the sites that are missing, runs the operations, and closes those sites. */
    private void onSites(List<Site> sites, int members, Shape shape, List<Operation> operations, OperationTable table)
            throws IOException, InterruptedException {
        if (sites.size() == programs.size()) {
            for (Operation operation : operations) {
                try {
                    out.println(table.add(operation.name(), turns(sites, operation)));
                } catch (IOException failed) { // the run fails, but goes on
                    out.println(failed.getMessage());
                    table.failed(operation.name());
                }
            }
            return;
        }
        try (Site site = new Site(programs.get(sites.size()), work.resolve("site" + sites.size()))) {
            site.start(members, shape);
            sites.add(site);
            onSites(sites, members, shape, operations, table);
        }
    }

    private List<List<Cost>> turns(List<Site> sites, Operation operation) throws IOException, InterruptedException {
        List<List<Cost>> costs =
                Stream.<List<Cost>>generate(ArrayList::new).limit(sites.size()).toList();
        for (Site site : sites) site.cache();
        for (int round = operation.tool().isEmpty() ? 0 : 1; round <= options.runs(); round++) {
            for (Site site : round % 2 == 0 ? sites : sites.reversed()) {
                if (!site.programs().canRun(operation)) continue;
                try {
                    Cost cost = site.measure(operation, (round == 0 ? 2 : 1) * TURN_NANOS / options.part());
                    if (round == 0) {
                        site.awaitRest();
                    } else {
                        costs.get(sites.indexOf(site)).add(cost);
                    }
                } catch (IOException failed) {
                    throw new IOException(
                            operation.name() + ", on " + site.programs().name() + ": " + failed, failed);
                }
            }
        }
        return costs;
    }
}
