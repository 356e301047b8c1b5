package io.binnacle.etcd;

import io.binnacle.etcd.log.Markers;
import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.AgentThread;
import io.binnacle.io.Offload;
import io.binnacle.io.VirtualThreadOffload;
import io.binnacle.io.Waker;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.MemberClosed;
import io.binnacle.wal.WalConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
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
    private final AtomicBoolean failed = new AtomicBoolean();
    private final List<AgentThread> threads = new ArrayList<>();
    private final LateWaker coreWaker = new LateWaker();
    private final LateWaker committerWaker = new LateWaker();
    private final Offload offload = new VirtualThreadOffload("offload", thrown -> failed(thrown, "off-loaded work"));
    private boolean running;

    MemberThreads(Machine machine, Consumer<String> fatal) {
        this.machine = machine;
        this.fatal = fatal;
    }

    Waker core() {
        return coreWaker;
    }

    Waker committer() {
        return committerWaker;
    }

    Offload offload() {
        return offload;
    }

    /** Gives an agent a thread of its own, which runs from {@link #start}. */
    AgentThread thread(Agent agent) {
        AgentThread thread = new AgentThread(
                machine.agent(agent), machine.clock(), (failedAgent, why) -> failed(why, failedAgent.name()), 0);
        threads.add(thread);
        return thread;
    }

    /** Starts all threads. The duties share the core thread with consensus and apply. */
    void start(LocalMember member, List<Agent> duties) {
        List<Agent> agents = new ArrayList<>(member.agents().onOneThread());
        agents.addAll(duties);
        AgentThread core = thread(new AgentGroup("core", agents));
        coreWaker.target(core);
        committerWaker.target(thread(member.backend().committer()));
        member.agents().wakeCompactorBy(thread(member.agents().compactor()));
        member.agents().segmentPipeline().wakenBy(thread(member.agents().logFiles()));
        member.agents()
                .segmentPipeline()
                .troubleTo(why -> LOG.atWarn()
                        .addKeyValue("segment-bytes", WalConfig.DEFAULT.segmentBytes())
                        .addKeyValue("error", why.getMessage())
                        .log("failed to preallocate space when creating a new WAL"));
        running = true;
        for (AgentThread thread : threads) thread.start();
    }

    /** Reports only the first failure; later ones are its consequences. */
    void failed(Throwable why, String where) {
        if (why instanceof MemberClosed) return; // a read racing with shutdown
        if (!failed.compareAndSet(false, true)) return;
        LOG.atError()
                .addMarker(Markers.FATAL)
                .addKeyValue("agent", where)
                .setCause(why)
                .log("the member cannot continue: " + why.getMessage());
        fatal.accept(where + ": " + why);
    }

    /** Ignores failures from now on. */
    void abandon() {
        failed.set(true);
    }

    /** Stops the agents of the member, if one was opened, and returns the names of those that did not stop in time. */
    List<String> stop(@Nullable LocalMember member) {
        List<String> late = AgentThread.end(threads, AGENT_END_NANOS);
        threads.clear();
        // late agents and readers will find the files closed; that is not a member failure
        abandon();
        if (member != null && !running) closeUnstarted(member);
        return late;
    }

    /** Releases the log and runs the agents' other cleanup when they were never started. */
    private static void closeUnstarted(LocalMember member) {
        try {
            new AgentGroup("core", member.agents().onOneThread()).onClose();
        } catch (Exception failed) {
            LOG.atWarn()
                    .addKeyValue("error", String.valueOf(failed.getMessage()))
                    .log("failed to close the member after a failed start");
        }
    }
}
