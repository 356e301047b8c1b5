package io.binnacle.embedded;

import io.binnacle.base.Parallelism;
import io.binnacle.etcd.Machine;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.rpc.HttpClient;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.netty.RpcLoops;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a member runs on from one start until it stops. It can be frozen and unplugged. Thread-safe. */
final class FaultyMachine implements Machine {

    /** The cores are shared with the host program and the other members. */
    private static final int LOOPS_MAX = 2;

    private static final long FREEZE_SECONDS_MAX = 60;
    /** How soon a delayed sync notices that the delay was lifted. */
    private static final long DELAY_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Faults faults;
    private final @Nullable Disk memory;
    private final Predicate<HttpTarget> severed;
    private volatile List<Loop> loops = List.of();
    private volatile CompletableFuture<Void> thawed = CompletableFuture.completedFuture(null);
    private volatile boolean stopping;
    private volatile boolean unplugged;

    FaultyMachine(Faults faults, @Nullable Disk memory, Predicate<HttpTarget> severed) {
        this.faults = faults;
        this.memory = memory;
        this.severed = severed;
    }

    @Override
    public Clock clock() {
        return faults;
    }

    @Override
    public Disk disk(Disk real) {
        return new FaultyDisk(memory == null ? real : memory, this::checkPlugged, this::delay);
    }

    @Override
    public RpcLoops loops(Consumer<Throwable> failures) {
        RpcLoops started =
                RpcLoops.startPureJava(Math.min(LOOPS_MAX, Parallelism.PROCESS.half()), "binnacle", failures);
        loops = started.loops();
        return started;
    }

    @Override
    public HttpClient peers(HttpClient real) {
        return new FaultyPeers(real, target -> unplugged || severed.test(target));
    }

    @Override
    public Agent agent(Agent real) {
        return new Agent() {
            @Override
            public String name() {
                return "binnacle-" + real.name();
            }

            @Override
            public int doWork() throws Exception {
                thawed.join();
                return unplugged ? 0 : real.doWork();
            }

            @Override
            public long nextDeadlineNanos() {
                return unplugged ? Long.MAX_VALUE : real.nextDeadlineNanos();
            }

            @Override
            public void onClose() throws Exception {
                real.onClose();
            }
        };
    }

    /** Returns once no socket is served any more. Agents stop after their current turn. */
    synchronized void freeze() {
        if (isFrozen()) return;
        CompletableFuture<Void> until = new CompletableFuture<>();
        thawed = until;
        for (Loop loop : loops) {
            CompletableFuture<Void> frozen = new CompletableFuture<>();
            loop.execute(() -> {
                frozen.complete(null);
                until.join();
            });
            frozen.orTimeout(FREEZE_SECONDS_MAX, TimeUnit.SECONDS).join();
        }
    }

    void thaw() {
        thawed.complete(null);
    }

    boolean isFrozen() {
        return !thawed.isDone();
    }

    /** Lets the member shut down without being held up by a fault. */
    void letStop() {
        stopping = true;
        thaw();
    }

    /** From now on nothing reaches the disk or another member, and agents do no more work. */
    void unplug() {
        unplugged = true;
        letStop();
    }

    private void checkPlugged() throws IOException {
        if (unplugged) throw new IOException("the member was killed");
    }

    private void delay() throws IOException {
        long began = System.nanoTime();
        while (!stopping) {
            long left = faults.syncDelayNanos() - (System.nanoTime() - began);
            if (left <= 0) break;
            LockSupport.parkNanos(Math.min(left, DELAY_STEP_NANOS));
        }
        checkPlugged();
    }
}
