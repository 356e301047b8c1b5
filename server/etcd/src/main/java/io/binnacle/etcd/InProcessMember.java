package io.binnacle.etcd;

import io.binnacle.base.command.ShownLine;
import io.binnacle.etcd.log.LogError;
import io.binnacle.etcd.log.LogSettings;
import io.binnacle.etcd.log.Logs;
import io.binnacle.member.consensus.StartError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A member inside another program, with etcd's flags and no environment. Any thread; what it logs goes where the
 * program's log goes.
 */
public final class InProcessMember implements AutoCloseable {
    private final Server server;
    private final CompletableFuture<Void> ready;

    private InProcessMember(Server server, CompletableFuture<Void> ready) {
        this.server = server;
        this.ready = ready;
    }

    /**
     * Sends what members log to standard error as JSON lines, from this level on; for the whole program.
     *
     * @throws IllegalArgumentException if there is no such level
     */
    public static void log(String level) {
        try {
            Logs.setUp(new LogSettings(level, List.of("stderr"), false, null), JournalSocket.SYSTEM);
        } catch (LogError unknown) {
            throw new IllegalArgumentException(unknown.getMessage(), unknown);
        }
    }

    /**
     * Starts a member; it serves clients once {@link #ready} is done.
     *
     * @throws IOException if flags, directory or a port do not allow it, or the disk fails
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
            Thread waiting = new Thread(member::await, "embedded");
            waiting.setDaemon(true);
            waiting.start();
            return member;
        } catch (FlagError | ConfigError | StartError refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    private void await() {
        try {
            server.serveWhenReady();
            ready.complete(null);
        } catch (StartError refused) {
            ready.completeExceptionally(new IOException(refused.getMessage(), refused));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Done when clients are let in; failed when the member cannot go on. */
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /** Ends it in order. */
    @Override
    public void close() {
        server.close();
    }
}
