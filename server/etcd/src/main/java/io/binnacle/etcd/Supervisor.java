package io.binnacle.etcd;

import io.binnacle.base.Threads;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.log.Markers;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.safety.autopilot.space.MemoryUse;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one {@link Server} after another, as often as the member asks to be opened again. Thread-safe. */
final class Supervisor {

    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    /** Of every server but the first. */
    private final ServerConfig later;

    private final Machine machine;
    private final List<String> commandLine;
    private final Consumer<String> fatal;
    private final Runnable afterRemoval;
    private final boolean daemon = Thread.currentThread().isDaemon();
    private final CompletableFuture<Void> served = new CompletableFuture<>();

    /**
     * Null between two servers, and after the last. Written under this monitor. Nothing else here may refer to a
     * member: the next one may need the heap that its index took.
     */
    private volatile @Nullable Run run;

    /** The member that {@link #end} has closed, since none follows it. */
    private volatile @Nullable LocalMember last;

    /** Guarded by this monitor, like the time of the last opening. */
    private final ReopenPause pause = new ReopenPause();

    private long openedNanos;

    private volatile long memberId;
    private volatile @Nullable Thread reopener;
    private volatile boolean ended;

    /** A server, and the thread that lets its clients in once it is ready. */
    private record Run(Server server, Thread clientOpener) {}

    /** Starts the first server. The parameters and the exceptions are those of {@link Server#Server}. */
    Supervisor(
            ServerConfig config,
            Machine machine,
            List<String> commandLine,
            Consumer<String> fatal,
            Runnable afterRemoval)
            throws StartError, IOException, InterruptedException {
        this.later = config.reopened();
        this.machine = machine;
        this.commandLine = commandLine;
        this.fatal = fatal;
        this.afterRemoval = afterRemoval;
        synchronized (this) {
            open(config);
        }
    }

    private void open(ServerConfig config) throws StartError, IOException, InterruptedException {
        Server server = new Server(config, machine, commandLine, fatal, afterRemoval, this::reopenSoon);
        openedNanos = System.nanoTime();
        memberId = server.member().id();
        run = new Run(server, Threads.platform("usher", this::failed).daemon().start(() -> admitClients(server)));
    }

    private void admitClients(Server server) {
        try {
            server.serveWhenReady();
            served.complete(null);
        } catch (StartError unusable) {
            if (!served.completeExceptionally(unusable)) failed("the client ports cannot be served", unusable);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** An agent cannot wait for itself to stop. */
    private void reopenSoon() {
        Thread thread = Threads.platform("reopen", this::failed).daemon(daemon).unstarted(this::reopen);
        reopener = thread;
        thread.start();
    }

    private synchronized void reopen() {
        if (ended) return;
        try {
            stop(Server::closeAfterFailure);
            Thread.sleep(pause.after(Duration.ofNanos(System.nanoTime() - openedNanos)));
            open(later);
        } catch (StartError | IOException | InterruptedException failed) {
            failed("the member cannot be opened again", failed);
        }
    }

    private void failed(String what, Throwable why) {
        served.completeExceptionally(new StartError(what + ": " + why, why));
        if (ended) return;
        LOG.atError().addMarker(Markers.FATAL).setCause(why).log(what + ": " + why.getMessage());
        fatal.accept(what + ": " + why);
    }

    /**
     * Waits until clients are served for the first time.
     *
     * @throws StartError if the TLS files are unusable
     */
    void awaitServing() throws StartError, InterruptedException {
        try {
            served.get();
        } catch (ExecutionException unusable) {
            throw (StartError) unusable.getCause();
        }
    }

    /** Waits while the member has rejoined and does not vote yet. Whoever replaces hosts in turn must not go on. */
    void awaitPromotion() throws InterruptedException {
        while (!ended && mayBeRejoining())
            TimeUnit.MILLISECONDS.sleep(later.raft().heartbeatMillis());
    }

    private boolean mayBeRejoining() {
        Run now = run;
        if (now == null) return true;
        LocalMember member = now.server().member();
        Member self = member.membership().member(member.id());
        return self != null && self.learner() && member.membership().isSuccessor(self);
    }

    /** The open member, or the one that {@link #end} has closed. Null during a reopening, or if it failed. */
    @Nullable
    LocalMember member() {
        Run now = run;
        return now == null ? last : now.server().member();
    }

    /** The id with which the member was last opened. */
    long memberId() {
        return memberId;
    }

    /** What the member's key index and leases take of the heap; 0 between two servers. */
    long heldBytes() {
        Run now = run;
        return now == null ? 0 : MemoryUse.heldBytes(now.server().member().published());
    }

    /** Ends the server in the given way, and starts no other. */
    void end(Consumer<Server> how) {
        ended = true;
        Thread reopening = reopener;
        if (reopening != null) reopening.interrupt(); // a start may wait without limit
        synchronized (this) {
            last = member();
            stop(how);
        }
    }

    private void stop(Consumer<Server> how) {
        Run ending = run;
        run = null;
        if (ending == null) return;
        ending.clientOpener().interrupt();
        how.accept(ending.server());
    }
}
