package io.binnacle.prove.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A {@code grpc-proxy} in front of a member. Not thread-safe. */
public final class ProxyProcess implements AutoCloseable {
    private static final long READY_SECONDS_MAX = 180; // generous, to allow for a busy machine
    private static final long STOP_SECONDS_MAX = 30;

    private final Process process;
    private final String address;
    private final ServerLog log;

    private ProxyProcess(Process process, String address, ServerLog log) {
        this.process = process;
        this.address = address;
        this.log = log;
    }

    /**
     * Starts a proxy and waits until it serves.
     *
     * @param member the member's {@code host:port}
     * @throws StartFailure if it exits or does not become ready in time
     */
    public static ProxyProcess start(ServerCommand command, String member, String... flags) throws StartFailure {
        String address = ServerSetup.LOOPBACK + ":" + ServerSetup.freePort();
        List<String> line = new ArrayList<>(command.command());
        line.addAll(List.of(
                "grpc-proxy",
                "start",
                "--endpoints=" + member,
                "--listen-addr=" + address,
                "--advertise-client-url=" + address));
        line.addAll(List.of(flags));
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
        ToolRun.cleanEnvironment(builder);
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            ServerLog log = ServerLog.follow(process.getInputStream());
            ProxyProcess proxy = new ProxyProcess(process, address, log);
            if (!log.awaitReady(Duration.ofSeconds(READY_SECONDS_MAX))) {
                proxy.close();
                throw StartFailure.of("grpc-proxy of " + command.name(), log.tail(20));
            }
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + line, e);
        }
    }

    public String address() {
        return address;
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    public ServerLog log() {
        return log;
    }

    /** Stops the proxy with SIGTERM, and kills it if it does not exit. */
    @Override
    public void close() {
        process.toHandle().destroy();
        try {
            if (!process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException("the proxy did not stop on SIGTERM");
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
