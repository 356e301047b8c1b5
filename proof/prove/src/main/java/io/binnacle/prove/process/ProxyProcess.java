package io.binnacle.prove.process;

import java.util.ArrayList;
import java.util.List;

/** A {@code grpc-proxy} in front of a member. Not thread-safe. */
public record ProxyProcess(ServerProcess process, String address) implements AutoCloseable {

    /** Starts a proxy for the member at {@code host:port}, and waits until it serves. */
    public static ProxyProcess start(ServerCommand command, String member, String... flags) throws StartFailure {
        String address = ServerSetup.LOOPBACK + ":" + ServerSetup.freePort();
        List<String> line = new ArrayList<>(List.of("grpc-proxy", "start", "--endpoints=" + member));
        line.addAll(List.of("--listen-addr=" + address, "--advertise-client-url=" + address));
        line.addAll(List.of(flags));
        return new ProxyProcess(ServerProcess.startOther(command, line), address);
    }

    /** Stops the proxy, which must exit on SIGTERM. */
    @Override
    public void close() {
        process.stop();
    }
}
