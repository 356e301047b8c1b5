package io.binnacle.bench.operations;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Times one operation on one site, in turns that add up to a run. Not thread-safe. */
public final class Stopwatch implements AutoCloseable {

    private final Site site;
    private final Operation operation;
    private final Client client;
    private Operation.@Nullable Step step;

    private long steps;
    private long nanos;
    private long cpuNanos;

    /** Connects to the site. */
    public Stopwatch(Site site, Operation operation) throws IOException, InterruptedException {
        this.site = site;
        this.operation = operation;
        this.client = new Client(site, operation.route());
    }

    /** Whether the run has taken so long, or has had its one step. */
    public boolean hasRun(long nanosMin) {
        return operation.repeats() ? nanos >= nanosMin : steps > 0;
    }

    /** Prepares the operation if need be, and repeats its step for at least so long. */
    public void turn(long nanosMin) throws IOException, InterruptedException {
        try {
            if (step == null || !operation.repeats()) step = operation.preparation().prepare(client);
            long cpuBefore = site.cpuNanos();
            long began = System.nanoTime();
            do {
                step.run();
                steps++;
            } while (operation.repeats() && System.nanoTime() - began < nanosMin);
            nanos += System.nanoTime() - began;
            cpuNanos += site.cpuNanos() - cpuBefore;
        } catch (IOException failed) {
            throw new IOException(operation.name() + ", on " + site.programs().name() + ": " + failed, failed);
        }
    }

    /** Ends a run, and begins the next. */
    public Cost lap() {
        Cost cost = new Cost((double) nanos / steps, (double) cpuNanos / steps);
        steps = 0;
        nanos = 0;
        cpuNanos = 0;
        return cost;
    }

    @Override
    public void close() {
        client.close();
    }
}
