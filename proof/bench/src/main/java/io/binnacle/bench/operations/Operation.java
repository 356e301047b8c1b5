package io.binnacle.bench.operations;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * One feature through one interface.
 *
 * @param tool the program that it runs; empty for none
 * @param repeats whether a step can follow another without a new preparation
 */
public record Operation(Route route, String what, String tool, boolean repeats, Preparation preparation) {

    /** What is timed. It throws if a response is not what it should be. */
    interface Step {
        void run() throws IOException, InterruptedException;
    }

    /** What comes before the clock starts. */
    interface Preparation {
        Step prepare(Client client) throws IOException, InterruptedException;
    }

    /** A step that needs no preparation. */
    interface Work {
        void run(Client client) throws IOException, InterruptedException;
    }

    /**
     * All operations, in the order in which they must run. A quicker server gets more writes, so whatever reads the
     * whole store comes before them. A compaction ends the history, and logins are for good.
     */
    public static List<Operation> all(Shape shape) {
        return Stream.of(
                        ReadOperations.of(shape),
                        WatchOperations.replays(shape),
                        HttpOperations.reads(shape),
                        ToolOperations.of(shape),
                        WriteOperations.defragmentation(shape),
                        WatchOperations.live(shape),
                        LeaseOperations.of(shape),
                        HttpOperations.writes(shape),
                        WriteOperations.of(shape),
                        HttpOperations.logins())
                .flatMap(List::stream)
                .toList();
    }

    static List<Operation> simple(String what, Work work, Route... routes) {
        return prepared(what, client -> () -> work.run(client), routes);
    }

    static List<Operation> prepared(String what, Preparation preparation, Route... routes) {
        return Stream.of(routes)
                .map(route -> new Operation(route, what, "", true, preparation))
                .toList();
    }

    /** For a step that uses up what was prepared. */
    static List<Operation> once(String what, Preparation preparation, Route... routes) {
        return Stream.of(routes)
                .map(route -> new Operation(route, what, "", false, preparation))
                .toList();
    }

    static List<Operation> joined(List<List<Operation>> groups) {
        return groups.stream().flatMap(List::stream).toList();
    }

    public String name() {
        return route.label + ": " + what;
    }
}
