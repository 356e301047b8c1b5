package io.binnacle.prove.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Where one member keeps its data and listens, and how it is called.
 *
 * @param dataDir its data directory
 * @param host the address that it listens on
 * @param clientPort port of the client API
 * @param peerPort port of the peer API
 * @param identity the flags that decide member and cluster id; empty where the data directory already holds them
 * @param flags all others
 */
public record ServerSetup(
        Path dataDir, String host, int clientPort, int peerPort, List<String> identity, List<String> flags) {
    /** Where servers under test listen, unless they have a network of their own. */
    public static final String LOOPBACK = "127.0.0.1";

    /**
     * The identity of the recorded scenarios, so that ids in headers agree with them; ports of this machine do not
     * enter it.
     */
    private static final List<String> RECORDED_IDENTITY = List.of(
            "--name=default",
            "--initial-cluster=default=http://localhost:2380",
            "--initial-advertise-peer-urls=http://localhost:2380",
            "--advertise-client-urls=http://localhost:2379",
            "--bcrypt-cost=4");

    private static final int PORT_FIRST = 12_000;
    private static final int PORTS = 18_000;
    // Two processes that prove at the same time start at different places.
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * 61 % PORTS));

    /** Copies the lists. */
    public ServerSetup {
        identity = List.copyOf(identity);
        flags = List.copyOf(flags);
    }

    /** A single member with the identity of the recorded scenarios, on two free ports. */
    public static ServerSetup recorded(Path dataDir, List<String> flags) {
        return new ServerSetup(dataDir, LOOPBACK, freePort(), freePort(), RECORDED_IDENTITY, flags);
    }

    /** A single member that continues an existing directory under its recorded name and peer URL. */
    public static ServerSetup continuing(Path dataDir, String name, String peerUrl, List<String> flags) {
        return new ServerSetup(
                dataDir,
                LOOPBACK,
                freePort(),
                freePort(),
                List.of(
                        "--name=" + name,
                        "--initial-cluster=" + name + "=" + peerUrl,
                        "--initial-advertise-peer-urls=" + peerUrl,
                        "--advertise-client-urls=http://localhost:2379"),
                flags);
    }

    /** The same member on its data with other flags. */
    public ServerSetup withFlags(List<String> others) {
        return new ServerSetup(dataDir, host, clientPort, peerPort, identity, others);
    }

    /** {@code host:port} of the client API. */
    public String clientAddress() {
        return host + ":" + clientPort;
    }

    /** How members reach each other if they have these flags. */
    public static String peerScheme(List<String> flags) {
        boolean tls = flags.contains("--peer-auto-tls")
                || flags.stream().anyMatch(flag -> flag.startsWith("--peer-cert-file="));
        return tls ? "https" : "http";
    }

    /** The flags of a start. */
    public List<String> arguments() {
        List<String> all = new ArrayList<>(identity);
        all.add("--data-dir=" + dataDir);
        all.add("--listen-client-urls=http://" + host + ":" + clientPort);
        all.add("--listen-peer-urls=" + peerScheme(flags) + "://" + host + ":" + peerPort);
        all.addAll(flags);
        return all;
    }

    /**
     * A port that nobody listens on now, below those that the system gives to outgoing connections: one of them would
     * take the port while its server is down between two runs. Another process may still take it first; then the start
     * fails by name.
     */
    public static int freePort() {
        for (int tries = 0; tries < PORTS; tries++) {
            int port = PORT_FIRST + Math.floorMod(NEXT_PORT.getAndIncrement(), PORTS);
            try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
                return port;
            } catch (BindException taken) {
                // the next one
            } catch (IOException e) {
                throw new UncheckedIOException("no loopback", e);
            }
        }
        throw new IllegalStateException("no free loopback port from " + PORT_FIRST + " on");
    }
}
