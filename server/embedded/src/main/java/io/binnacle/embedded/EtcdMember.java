package io.binnacle.embedded;

import io.binnacle.base.Check;
import io.binnacle.base.Threads;
import io.binnacle.embedded.log.HostLoggers;
import io.binnacle.etcd.InProcessMember;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.rpc.HttpTarget;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One member of an {@link EtcdCluster}, and the faults it can suffer. It keeps its addresses and data across restarts.
 * A cut, a slow disk and a wrong clock also outlast a restart; {@link EtcdCluster#heal()} ends all faults. Thread-safe.
 */
public final class EtcdMember {

    /** Time for open calls to finish. Watches never do, so etcd's seven seconds would be spent on most stops. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private record Run(FaultyMachine machine, InProcessMember process) {}

    private final MemberPlan plan;
    private final Members members;
    private final Faults faults = new Faults();
    private @Nullable SimDisk memory;
    private volatile @Nullable Run latest;
    private volatile boolean running;

    EtcdMember(MemberPlan plan, Members members) {
        this.plan = plan;
        this.members = members;
        if (plan.inMemory()) wipe();
    }

    /** {@return the name: {@code etcd0}, {@code etcd1} and so on, unless {@code --name} was given} */
    public String name() {
        return plan.config().name();
    }

    /** {@return the member id, as in response headers and the member list} */
    public long id() {
        return local().id();
    }

    /** {@return the URL that clients connect to} */
    public URI clientEndpoint() {
        return URI.create(plan.config().network().advertiseClientUrls().getFirst());
    }

    /** {@return the URL that other members connect to} */
    public URI peerEndpoint() {
        return URI.create(plan.config().network().advertisePeerUrls().getFirst());
    }

    /** {@return false once the member was stopped or killed, has failed, or was removed from the cluster} */
    public boolean isRunning() {
        return running;
    }

    /**
     * Starts the member if it is not running. Returns once it serves clients, or at once if it cannot reach a majority
     * yet.
     *
     * @throws IllegalStateException if it cannot start
     */
    public void start() {
        members.start(List.of(this));
    }

    /** Shuts the member down cleanly, if it is running. A leader first hands over to another member. */
    public void stop() {
        synchronized (members) {
            shutDown(members.connected().contains(this) && members.hasMajority());
        }
    }

    /** Stops the member, then starts it. */
    public void restart() {
        synchronized (members) {
            stop();
            start();
        }
    }

    /**
     * Ends the member as {@code kill -9} would, if it is running. Connections drop without notice, nothing more is
     * written, and a leader does not hand over. The next start recovers from the write-ahead log.
     */
    public void kill() {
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

    /**
     * Freezes the member as {@code kill -STOP} would. Connections stay open and get no answer, while time goes on.
     *
     * @throws IllegalStateException if it is not running
     */
    public void pause() {
        synchronized (members) {
            if (!running) throw new IllegalStateException("cannot pause " + this);
            run().machine().freeze();
        }
    }

    /** Ends a {@link #pause()}. */
    public void resume() {
        run().machine().thaw();
    }

    /** Cuts the network between this member and the others, in both directions. Clients still reach it. */
    public void cutOff() {
        faults.cutOff(true);
    }

    /** Ends a {@link #cutOff()}. */
    public void reconnect() {
        faults.cutOff(false);
    }

    /**
     * Slows the member's disk, whether real or in memory.
     *
     * @param delay added to every sync; {@link Duration#ZERO} ends the fault
     */
    public void slowDisk(Duration delay) {
        faults.delaySyncs(delay);
    }

    /**
     * Makes the member's clock jump. Forwards, that much time passes at once: tokens expire and, on the leader, so do
     * leases. Backwards, only the date changes, as on a real machine.
     *
     * @param by how far, at most 50 years in all
     */
    public void jumpClock(Duration by) {
        faults.jump(by);
        local().agents().wakeCore();
    }

    /**
     * Moves the leadership to this member, and waits until the others follow it.
     *
     * @throws IllegalStateException if it cannot reach a majority
     */
    public void makeLeader() {
        synchronized (members) {
            if (!members.connected().contains(this)) throw new IllegalStateException(this + " cannot lead");
            Wait.until(
                    name() + " to lead",
                    () -> equals(members.agreedLeader()),
                    () -> local().raft().transferLeadership(id()));
        }
    }

    /** {@return the name and state, for messages} */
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
        Logger log = HostLoggers.getLogger(EtcdMember.class.getName());
        log.warn("{} stops: {}", name(), why);
        Threads.platform("binnacle-exit", log::error).start(() -> {
            synchronized (members) {
                if (running && run().machine().equals(machine)) kill();
            }
        });
    }

    /** Whether it serves clients. If it never will, it is stopped and the reason is thrown. */
    boolean isReady() {
        CompletableFuture<Void> ready = run().process().ready();
        if (!ready.isDone()) return false;
        if (!ready.isCompletedExceptionally()) return true;
        kill();
        throw cannotStart(ready.exceptionNow());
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
        memory = new SimDisk(new SplittableRandom());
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

    /** The running member, or the last state of the stopped one. */
    LocalMember local() {
        return run().process().member();
    }

    private Run run() {
        return Check.present(latest);
    }
}
