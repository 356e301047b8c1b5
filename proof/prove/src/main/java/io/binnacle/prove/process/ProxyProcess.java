package io.binnacle.prove.process;

import java.util.ArrayList;
import java.util.List;

/** A {@code grpc-proxy} in front of a member. Not thread-safe. */
public record ProxyProcess(ServerProcess process, int port) implements AutoCloseable {

    /** Starts a proxy for the member at {@code host:port}, and waits until it serves. */
    public static ProxyProcess start(ServerCommand command, String member, String... flags) throws StartFailure {
        int port = ServerSetup.freePort();
        String address = ServerSetup.LOOPBACK + ":" + port;
        List<String> line = new ArrayList<>(List.of("grpc-proxy", "start", "--endpoints=" + member));
        line.addAll(List.of("--listen-addr=" + address, "--advertise-client-url=" + address));
        line.addAll(List.of(flags));
        return new ProxyProcess(ServerProcess.startOther(command, line), port);
    }

    public String address() {
        return ServerSetup.LOOPBACK + ":" + port;
    }

    /** Stops the proxy, which must exit on SIGTERM. */
    @Override
    public void close() {
        process.stop();
    }
}
