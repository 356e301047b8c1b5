package io.binnacle.etcd;

import io.binnacle.base.Threads;
import io.binnacle.command.ShownLine;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.FlagError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.StartError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member embedded in another program. Takes etcd's flags and ignores environment variables. Thread-safe; logs to the
 * host program's log.
 */
public final class InProcessMember implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InProcessMember.class);

    private final Supervisor server;
    private final CompletableFuture<Void> ready;
    /** Runs the callbacks of {@link #ready}. They may close the member, which interrupts the supervisor's threads. */
    private final Thread waiter;

    private boolean closed; // guarded by this

    private InProcessMember(Supervisor server, CompletableFuture<Void> ready) {
        this.server = server;
        this.ready = ready;
        this.waiter = Threads.platform("embedded", this::failed).daemon().unstarted(this::await);
    }

    /**
     * Starts a member, which serves clients once {@link #ready} completes. It closes if it fails or is removed.
     *
     * @throws IOException if the flags, the directory or a port are unusable, or on a disk error
     */
    public static InProcessMember start(List<String> flags) throws IOException, InterruptedException {
        try {
            CompletableFuture<String> ended = new CompletableFuture<>();
            InProcessMember member = start(configure(flags), flags, Machine.REAL, ended::complete);
            Thread closer = Threads.platform("exit", member::failed).unstarted(member::close);
            var unusedEnd = ended.thenRun(closer::start); // an agent cannot wait for itself to stop
            var unused = member.ready.thenRun(() -> InitDaemon.ready(System.getenv("NOTIFY_SOCKET")));
            return member;
        } catch (FlagError | ConfigError refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    /**
     * Starts a member on the given machine.
     *
     * @param flags shown by the debug endpoints
     * @param ended told why, on one of the member's threads, if it fails or is removed; close it from another thread
     */
    public static InProcessMember start(
            ServerConfig config, List<String> flags, Machine machine, Consumer<String> ended)
            throws IOException, InterruptedException {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        Consumer<String> fatal = why -> {
            ready.completeExceptionally(new IOException(why));
            ended.accept(why);
        };
        try {
            Supervisor server = new Supervisor(
                    config, machine, ShownLine.of(flags), fatal, () -> fatal.accept("removed from the cluster"));
            InProcessMember member = new InProcessMember(server, ready);
            member.waiter.start();
            return member;
        } catch (StartError refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    /** Validates flags, and leaves the log as it is. */
    public static ServerConfig configure(List<String> flags) throws FlagError, ConfigError {
        return Etcd.configure(Flags.parse(flags), Map.of(), unused -> {});
    }

    private void failed(String message, Throwable cause) {
        LOG.error(message, cause);
        ready.completeExceptionally(new IOException(message, cause));
    }

    private void await() {
        try {
            server.awaitServing();
            ready.complete(null);
        } catch (StartError refused) {
            ready.completeExceptionally(new IOException(refused.getMessage(), refused));
        } catch (InterruptedException interrupted) {
            ready.completeExceptionally(interrupted);
            Thread.currentThread().interrupt();
        }
    }

    /** Completes when the member accepts clients, or exceptionally on a fatal error. */
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /**
     * The running member, or the last state of the stopped one. Empty from the start of a reopening until it succeeds.
     * Do not keep it: the next member may need the heap that its index takes.
     */
    public Optional<LocalMember> member() {
        return Optional.ofNullable(server.member());
    }

    /** The id with which the member was last opened. */
    public long id() {
        return server.memberId();
    }

    /** Shuts down after open calls have had this long to finish. A leader may hand over to another member first. */
    public void stop(long graceNanos, boolean handOver) {
        end(last -> last.close(graceNanos, handOver));
    }

    /** Drops all connections without notice, runs {@code unplug}, then frees the threads and files. */
    public void kill(Runnable unplug) {
        end(last -> last.kill(unplug));
    }

    /** Shuts the member down gracefully. */
    @Override
    public void close() {
        end(Server::close);
    }

    private synchronized void end(Consumer<Server> ending) {
        if (closed) return;
        closed = true;
        if (ready.completeExceptionally(new IOException("stopped before it was ready"))) waiter.interrupt();
        server.end(ending);
    }
}
