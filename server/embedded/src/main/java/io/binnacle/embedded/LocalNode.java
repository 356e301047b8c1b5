package io.binnacle.embedded;

import io.binnacle.base.Check;
import io.binnacle.base.Threads;
import io.binnacle.embedded.log.QuietLoggers;
import io.binnacle.etcd.InProcessMember;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.rpc.HttpTarget;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A member in this JVM. {@link EtcdMember} says what its operations mean. Thread-safe. */
final class LocalNode {

    /** Time for open calls to finish. Watches never do, so etcd's seven seconds would be spent on most stops. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private record Run(FaultyMachine machine, InProcessMember process) {}

    private final MemberPlan plan;
    private final Members members;
    private final Faults faults = new Faults();
    private @Nullable MemoryDisk memory;
    private volatile @Nullable Run latest;
    private volatile boolean running;

    LocalNode(MemberPlan plan, Members members) {
        this.plan = plan;
        this.members = members;
        if (plan.inMemory()) wipe();
    }

    String name() {
        return plan.config().name();
    }

    long id() {
        return run().process().id();
    }

    Control.Address address() {
        return new Control.Address(
                name(),
                URI.create(plan.config().network().advertiseClientUrls().get(0)),
                URI.create(plan.config().network().advertisePeerUrls().get(0)));
    }

    boolean isRunning() {
        return running;
    }

    void start() {
        members.start(List.of(this));
    }

    void stop() {
        synchronized (members) {
            shutDown(members.connected().contains(this) && members.hasMajority());
        }
    }

    void restart() {
        synchronized (members) {
            stop();
            start();
        }
    }

    void kill() {
        synchronized (members) {
            if (!running) return;
            Run run = run();
            try {
                run.machine().freeze();
            } finally {
                running = false;
                run.process().kill(run.machine()::unplug);
            }
        }
    }

    void pause() {
        synchronized (members) {
            if (!running) throw new IllegalStateException("cannot pause " + this);
            run().machine().freeze();
        }
    }

    void resume() {
        run().machine().thaw();
    }

    Faults faults() {
        return faults;
    }

    void jumpClock(Duration by) {
        faults.jump(by);
        long now = faults.nanoTime();
        local().agents().wakeCore();
        Wait.until("the leases to expire", () -> isHindered() || !hasLeaseDue(now));
        long committed = local().raft().committed();
        Wait.until("their keys to go", () -> isHindered() || local().published().appliedIndex() >= committed);
    }

    /** Only a leader's leases are ever due. */
    private boolean hasLeaseDue(long nanos) {
        return local().published().leases().all().stream().anyMatch(lease -> lease.remainingNanos(nanos) < 0);
    }

    /** Whether a fault or an alarm may keep this member's writes from being applied. */
    private boolean isHindered() {
        List<LocalNode> connected = members.connected();
        return !connected.contains(this)
                || !members.hasMajority()
                || connected.stream().anyMatch(member -> member.faults.syncDelayNanos() > 0)
                || !local().published().alarms().raised().isEmpty();
    }

    void makeLeader() {
        synchronized (members) {
            if (!members.connected().contains(this)) throw new IllegalStateException(this + " cannot lead");
            Wait.until(
                    name() + " to lead",
                    () -> equals(members.agreedLeader()),
                    () -> opened().ifPresent(member -> member.raft().transferLeadership(id())));
        }
    }

    @Override
    public String toString() {
        String state = isAwake() ? "running" : running ? "paused" : "stopped";
        return name() + " (" + state + (isCutOff() ? ", cut off)" : ")");
    }

    // For Members, which holds the lock for every change.

    void launch() {
        if (running) return;
        FaultyMachine machine = new FaultyMachine(faults, memory, target -> isCutOff() || members.isCutOff(target));
        try {
            plan.checkUnlocked();
            latest = new Run(
                    machine, InProcessMember.start(plan.config(), plan.flags(), machine, why -> ended(machine, why)));
            running = true;
        } catch (IOException refused) {
            throw cannotStart(refused);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw cannotStart(interrupted);
        }
    }

    private IllegalStateException cannotStart(Throwable cause) {
        return new IllegalStateException("cannot start " + name() + ": " + cause.getMessage(), cause);
    }

    /** Where etcd's process would exit. No caller is there to be told, so this is logged even if nobody asked. */
    private void ended(FaultyMachine machine, String why) {
        QuietLoggers.warn(name() + " stops: " + why, null);
        Thread exit = new Thread(
                () -> {
                    synchronized (members) {
                        if (running && run().machine().equals(machine)) kill();
                    }
                },
                "binnacle-exit");
        exit.setUncaughtExceptionHandler(Threads.handler(QuietLoggers::warn));
        exit.start();
    }

    /** Whether it serves clients. If it never will, it is stopped and the reason is thrown. */
    boolean isReady() {
        CompletableFuture<Void> ready = run().process().ready();
        if (!ready.isDone()) return false;
        try {
            ready.join();
            return true;
        } catch (CompletionException failed) {
            kill();
            throw cannotStart(Check.present(failed.getCause()));
        }
    }

    void shutDown(boolean handOver) {
        if (!running) return;
        running = false;
        run().machine().letStop();
        run().process().stop(GRACE_NANOS, handOver);
    }

    void clearFaults() {
        faults.clear();
        resume();
    }

    void wipe() {
        memory = new MemoryDisk();
    }

    boolean isInMemory() {
        return plan.inMemory();
    }

    boolean isAwake() {
        return running && !run().machine().isFrozen();
    }

    boolean isCutOff() {
        return faults.isCutOff();
    }

    boolean isCutOffAt(HttpTarget target) {
        return isCutOff() && plan.isAt(target);
    }

    /** The running member, or the last state of the stopped one. Empty while it is opened again. */
    Optional<LocalMember> opened() {
        return run().process().member();
    }

    /** The same, once a reopening has ended. */
    LocalMember local() {
        AtomicReference<Optional<LocalMember>> found = new AtomicReference<>(Optional.empty());
        Wait.until(
                name() + " to open again",
                () -> found.updateAndGet(unused -> opened()).isPresent() || !running);
        return found.get().orElseThrow(() -> new IllegalStateException(this + " did not open again"));
    }

    private Run run() {
        return Check.present(latest);
    }
}
