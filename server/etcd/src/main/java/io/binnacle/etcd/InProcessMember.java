package io.binnacle.etcd;

import io.binnacle.base.Threads;
import io.binnacle.base.command.ShownLine;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.EtcdFlags;
import io.binnacle.etcd.flags.FlagError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.log.JournalSocket;
import io.binnacle.etcd.log.LogError;
import io.binnacle.etcd.log.LogSettings;
import io.binnacle.etcd.log.Logs;
import io.binnacle.member.consensus.StartError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member embedded in another program. Takes etcd's flags and ignores environment variables. Thread-safe; logs to the
 * host program's log.
 */
public final class InProcessMember implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InProcessMember.class);

    private final Server server;
    private final CompletableFuture<Void> ready;

    private InProcessMember(Server server, CompletableFuture<Void> ready) {
        this.server = server;
        this.ready = ready;
    }

    /**
     * Sends member logs at this level and above to standard error as JSON lines. Applies to the whole process.
     *
     * @throws IllegalArgumentException if the level is unknown
     */
    public static void log(String level) {
        try {
            Logs.setUp(new LogSettings(level, List.of("stderr"), false, null), JournalSocket.SYSTEM);
        } catch (LogError unknown) {
            throw new IllegalArgumentException(unknown.getMessage(), unknown);
        }
    }

    /**
     * Starts a member, which serves clients once {@link #ready} completes.
     *
     * @throws IOException if the flags, the directory or a port are unusable, or on a disk error
     */
    public static InProcessMember start(List<String> flags) throws IOException, InterruptedException {
        Server server;
        try {
            CompletableFuture<Void> ready = new CompletableFuture<>();
            server = Server.start(
                    Etcd.configure(Flags.parse(EtcdFlags.all(), flags), Map.of(), _ -> {}),
                    ShownLine.of(flags),
                    why -> ready.completeExceptionally(new IOException(why)),
                    () -> {});
            InProcessMember member = new InProcessMember(server, ready);
            Threads.platform("embedded", member::failed).daemon().start(member::await);
            return member;
        } catch (FlagError | ConfigError | StartError refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    private void failed(String message, Throwable cause) {
        LOG.error(message, cause);
        ready.completeExceptionally(new IOException(message, cause));
    }

    private void await() {
        try {
            server.serveWhenReady();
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

    /** Shuts the member down gracefully. */
    @Override
    public void close() {
        server.close();
    }
}
