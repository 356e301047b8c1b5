package io.binnacle.etcd;

import io.binnacle.etcd.log.Markers;
import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.AgentThread;
import io.binnacle.io.Offload;
import io.binnacle.io.VirtualThreadOffload;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.ports.MemberClosed;
import io.binnacle.member.replication.world.MemberThread;
import io.binnacle.member.state.health.DamagedPage;
import io.binnacle.member.wiring.WiredMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Places a member's agents on threads and reports their first failure. Any thread may fail; one starts and stops. */
final class MemberThreads {

    private static final Logger LOG = LoggerFactory.getLogger(MemberThreads.class);

    /** Time allowed for an agent to finish its last duty cycle. */
    private static final long AGENT_END_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Machine machine;
    private final Consumer<String> fatal;
    private final Runnable reopen;
    private final AtomicBoolean failed = new AtomicBoolean();
    private final List<AgentThread> threads = new ArrayList<>();
    private final Map<MemberThread, Waker> wakers = new ConcurrentHashMap<>();
    private final Offload offload = new VirtualThreadOffload("offload", thrown -> failed(thrown, "off-loaded work"));
    private boolean running;

    private volatile Predicate<Throwable> reopensAfter = unused -> false;
    private volatile Predicate<Throwable> servesOnAfter = unused -> false;
    private volatile boolean coreFailed;

    MemberThreads(Machine machine, Consumer<String> fatal, Runnable reopen) {
        this.reopen = reopen;
        this.machine = machine;
        this.fatal = fatal;
    }

    /** Does nothing until the thread exists, which picks up all pending work when it starts. */
    Waker waker(MemberThread thread) {
        return () -> {
            Waker target = wakers.get(thread);
            if (target != null) target.wake();
        };
    }

    Offload offload() {
        return offload;
    }

    /** Starts all threads. */
    void start(WiredMember wired) {
        reopensAfter = wired.repair()::reopensAfter;
        servesOnAfter = wired.repair()::servesOnAfter;
        for (MemberThread kind : MemberThread.values()) {
            List<Agent> agents = wired.agents(kind);
            Agent agent = agents.size() == 1
                    ? agents.getFirst()
                    : new AgentGroup(kind.name().toLowerCase(Locale.ROOT), agents);
            AgentThread thread = new AgentThread(machine.agent(agent), machine.clock(), (failedAgent, why) -> {
                if (kind == MemberThread.CORE) coreFailed = true;
                failed(why, failedAgent.name());
            });
            wakers.put(kind, thread);
            threads.add(kind == MemberThread.WATCH ? 0 : threads.size(), thread); // the reader is the first to stop
        }
        running = true;
        for (AgentThread thread : threads) thread.start();
    }

    /** Reports that a request could not read the database. */
    void readFailed(Throwable damage) {
        if (!servesOnAfter.test(damage)) failed(damage, "the database");
    }

    /** Reports only the first failure; later ones are its consequences. */
    void failed(Throwable why, String where) {
        if (why instanceof MemberClosed) return; // a read racing with shutdown
        if (!failed.compareAndSet(false, true)) return;
        if (reopensAfter.test(why)) {
            LOG.atWarn()
                    .addKeyValue("agent", where)
                    .addKeyValue("reason", why.getMessage())
                    .log("closing the member to open it again");
            reopen.run();
            return;
        }
        DamagedPage.logEnd(why);
        LOG.atError()
                .addMarker(Markers.FATAL)
                .addKeyValue("agent", where)
                .setCause(why)
                .log("the member cannot continue: " + why.getMessage());
        fatal.accept(where + ": " + why);
    }

    /** Whether consensus has stopped. */
    boolean coreFailed() {
        return coreFailed;
    }

    /** Ignores failures from now on. */
    void abandon() {
        failed.set(true);
    }

    /** Stops the agents and closes the member, if one was opened. Returns the agents that did not stop in time. */
    List<String> stop(@Nullable WiredMember wired) {
        List<String> late = AgentThread.end(threads, AGENT_END_NANOS);
        threads.clear();
        // late agents and readers will find the files closed; that is not a member failure
        abandon();
        if (wired != null && running) wired.member().close();
        if (wired != null && !running) wired.closeUnstarted();
        return late;
    }
}
