package io.binnacle.bench.operations;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Times one operation on one site, in turns that add up to a run. Not thread-safe. */
public final class Stopwatch implements AutoCloseable {

    /** Long steps make long turns, since they leave work in the background that would slow the next site. */
    private static final int STEPS_PER_TURN_MIN = 8;

    private final Site site;
    private final Operation operation;
    private final Client client;
    private Operation.@Nullable Step step;

    private long steps;
    private long nanos;
    /** The site's CPU time when the run began, and when its last turn ended. */
    private long beganCpuNanos;

    private long endedCpuNanos;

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

    /** Prepares the operation if need be, and repeats its step for a turn, or until the run has taken its time. */
    public void turn(long turnNanos, long runNanos) throws IOException, InterruptedException {
        try {
            if (step == null || !operation.repeats())
                step = operation.preparation().prepare(client);
            if (steps == 0) beganCpuNanos = site.cpuNanos();
            long untilNanos = nanos + turnNanos;
            long untilSteps = steps + STEPS_PER_TURN_MIN;
            while (!hasRun(runNanos) && (nanos < untilNanos || steps < untilSteps)) {
                long began = System.nanoTime();
                step.run();
                nanos += System.nanoTime() - began;
                steps++;
            }
            endedCpuNanos = site.cpuNanos();
        } catch (IOException failed) {
            throw new IOException(operation.name() + ", on " + site.programs().name() + ": " + failed, failed);
        }
    }

    /** Ends a run, and begins the next. Its CPU time includes what the site has done between its turns. */
    public Cost lap() {
        Cost cost = new Cost((double) nanos / steps, (double) (endedCpuNanos - beganCpuNanos) / steps);
        steps = 0;
        nanos = 0;
        return cost;
    }

    @Override
    public void close() {
        client.close();
    }
}
