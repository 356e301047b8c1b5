package io.binnacle.bench;

import io.binnacle.base.Check;
import io.binnacle.bench.operations.Cost;
import io.binnacle.bench.operations.Operation;
import io.binnacle.bench.operations.Programs;
import io.binnacle.bench.operations.Shape;
import io.binnacle.bench.operations.Site;
import io.binnacle.bench.operations.Stopwatch;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@code bin/bench all}. The sites of all programs stand side by side, and take short turns at each operation, so
 * that whatever slows the machine for a moment slows them all. A first run warms each site up, and does not count. A
 * tool has none.
 *
 * @param programs ours, etcd's, and perhaps those of earlier commits
 */
record AllOperations(Options options, List<Programs> programs, Path work, PrintStream out) {

    static final String NAME = "all";
    static final String ABOUT =
            "every feature through every interface, on a warm member or three, with sizes from a seed";

    private static final long RUN_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final int TURNS_PER_RUN = 6;

    OperationTable run() throws IOException, InterruptedException {
        Shape shape = Shape.drawn(options.seed(), options.part());
        out.println("seed " + options.seed() + ": " + shape);
        OperationTable table =
                new OperationTable(programs.stream().skip(1).map(Programs::name).toList());
        List<Operation> wanted = Operation.all(shape).stream()
                .filter(each -> options.only().matcher(each.name()).find())
                .filter(programs.getFirst()::canRun)
                .toList();
        if (wanted.isEmpty()) throw new IOException("no operation matches " + options.only());
        for (int members : new int[] {1, 3}) {
            List<Operation> chosen = wanted.stream()
                    .filter(each -> each.route().members() == members)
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
                    out.println(table.add(operation.name(), runs(sites, operation)));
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

    /** The costs of each site's runs; none for a site that lacks the operation. */
    private List<List<Cost>> runs(List<Site> sites, Operation operation) throws IOException, InterruptedException {
        long runNanos = RUN_NANOS / options.part();
        Map<Site, Stopwatch> watches = new LinkedHashMap<>();
        Map<Site, List<Cost>> costs = new LinkedHashMap<>();
        try {
            for (Site site : sites) {
                costs.put(site, new ArrayList<>());
                if (!site.programs().canRun(operation)) continue;
                site.cache();
                Stopwatch watch = new Stopwatch(site, operation);
                watches.put(site, watch);
                if (!operation.tool().isEmpty()) continue;
                watch.turn(2 * runNanos, 2 * runNanos);
                watch.lap();
                site.awaitRest();
            }
            List<Stopwatch> order = new ArrayList<>(watches.values());
            for (int run = 0; run < options.runs(); run++) {
                takeTurns(order, runNanos);
                watches.forEach((site, watch) -> Check.present(costs.get(site)).add(watch.lap()));
            }
            return List.copyOf(costs.values());
        } finally {
            watches.values().forEach(Stopwatch::close);
        }
    }

    /** Completes one run of each, and reverses the order after each round. */
    private static void takeTurns(List<Stopwatch> order, long runNanos) throws IOException, InterruptedException {
        while (!order.stream().allMatch(watch -> watch.hasRun(runNanos))) {
            for (Stopwatch watch : order) {
                if (!watch.hasRun(runNanos)) watch.turn(runNanos / TURNS_PER_RUN, runNanos);
            }
            Collections.reverse(order);
        }
    }
}
