package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.replication.startup.NewIdentity;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.rpc.HttpHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a process does while it has no member: it finds its place in a cluster. The server drives it with
 * {@link #await}, and the simulator step by step. Confined to the starting thread, unless noted.
 */
public interface Placement {

    /** Takes a response, on the starting thread. */
    @FunctionalInterface
    interface Step {
        /**
         * Returns how long to pause before the next request.
         *
         * @throws StartError if only an operator can help
         */
        Duration run() throws StartError, IOException;
    }

    /**
     * Begins the search for a member whose start has found a loss.
     *
     * @throws IOException if the old data could not be put aside
     */
    static Placement of(
            MemberSetup setup,
            Loss loss,
            Disk disk,
            Clock clock,
            PeerCalls calls,
            Scale.Source scale,
            AddressProof proof)
            throws IOException {
        return setup.cluster().pod() == null
                ? new Rejoin(setup, loss, disk, clock, calls, proof)
                : new PodPlacement(setup, loss, disk, clock, calls, scale, proof);
    }

    /** Sends the next requests, and calls back once, on any thread. */
    void ask(Consumer<Step> then);

    /** Whether the member can be opened. */
    boolean isDone();

    /** The identity to open it with; null if its directory has one. */
    @Nullable
    NewIdentity identity();

    /** What the process waits for. Thread-safe. */
    String waitsFor();

    /** What its peer port serves meanwhile. The handler is thread-safe. */
    HttpHandler peerPort();

    /** Blocks until it is done. */
    default void await() throws StartError, IOException, InterruptedException {
        BlockingQueue<Step> steps = new ArrayBlockingQueue<>(1);
        while (!isDone()) {
            ask(steps::add);
            TimeUnit.NANOSECONDS.sleep(steps.take().run().toNanos());
        }
    }
}
