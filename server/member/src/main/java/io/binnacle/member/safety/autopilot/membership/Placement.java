package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.replication.startup.NewIdentity;
import io.binnacle.member.replication.startup.RejoinFile;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.rpc.HttpHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a process does while it has no member: it finds its place in a cluster. The server drives it with
 * {@link #await}, and the simulator step by step. Confined to the starting thread, unless noted.
 */
public abstract class Placement {

    private static final Logger LOG = LoggerFactory.getLogger(Placement.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Takes a response, on the starting thread. */
    @FunctionalInterface
    public interface Step {
        /**
         * Returns how long to pause before the next request.
         *
         * @throws StartError if only an operator can help
         */
        Duration run() throws StartError, IOException;
    }

    final MemberSetup setup;
    final Loss loss;
    final PeerCalls calls;
    final AddressProof proof;
    final RejoinFile file;
    final OldData oldData;
    private final Clock clock;
    private final String aim;

    private long remindNanos;
    private volatile String reason = "it has only begun to ask";
    private boolean done;
    private @Nullable NewIdentity identity;

    /** {@code aim} follows the word "waiting". */
    Placement(MemberSetup setup, Loss loss, Disk disk, Clock clock, PeerCalls calls, AddressProof proof, String aim)
            throws IOException {
        this.setup = setup;
        this.loss = loss;
        this.calls = calls;
        this.proof = proof;
        this.file = new RejoinFile(disk, setup);
        this.oldData = new OldData(setup, disk, clock);
        oldData.checkMovable();
        this.clock = clock;
        this.aim = aim;
        this.remindNanos = clock.nanoTime();
    }

    /**
     * Begins the search for a member whose start has found a loss.
     *
     * @throws IOException if the old data could not be put aside
     */
    public static Placement of(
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
    public abstract void ask(Consumer<Step> then);

    /** Whether the member can be opened. */
    public final boolean isDone() {
        return done;
    }

    /** The identity to open it with; null if its directory has one. */
    public final @Nullable NewIdentity identity() {
        return identity;
    }

    /** What the process waits for. Thread-safe. */
    public final String waitsFor() {
        return "it waits " + aim + ": " + reason;
    }

    /** What its peer port serves meanwhile. The handler is thread-safe. */
    public abstract HttpHandler peerPort();

    /** Blocks until it is done. */
    public final void await() throws StartError, IOException, InterruptedException {
        BlockingQueue<Step> steps = new ArrayBlockingQueue<>(1);
        while (!isDone()) {
            ask(steps::add);
            TimeUnit.NANOSECONDS.sleep(steps.take().run().toNanos());
        }
    }

    /** Ends the search; see {@link #identity}. */
    final void end(@Nullable NewIdentity found) {
        identity = found;
        done = true;
    }

    /** Takes the latest reason to wait, and returns how long to pause. */
    final Duration pause(String why) {
        reason = why;
        return pause();
    }

    /** Keeps the last reason, which it logs now and then, and returns how long to pause. */
    final Duration pause() {
        if (clock.nanoTime() - remindNanos >= 0) {
            remindNanos = clock.nanoTime() + REMINDER_NANOS;
            LOG.atWarn().addKeyValue("reason", reason).log("waiting " + aim);
        }
        return PAUSE;
    }

    /** Asks a peer for its members, as a joining etcd member does. */
    final void askForMembers(List<String> urls, long timeoutNanos, Consumer<PeerAnswer> then) {
        calls.call(urls, "GET", "/members", PeerHttp.ANY_LIST, Bytes.EMPTY, timeoutNanos, then);
    }
}
