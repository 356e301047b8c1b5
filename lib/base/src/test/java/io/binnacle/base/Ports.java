package io.binnacle.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Hands out loopback ports below the ephemeral range, where no outgoing connection takes them. Thread-safe.
 *
 * <p>A socket that holds a port of the system's choice would not do. Some members listen on other addresses, or in
 * network namespaces of their own, where it reserves nothing.
 *
 * <p>A pool claims a block of 50 ports by binding the block's first port for UDP. No other pool in this network
 * namespace hands out a port of a claimed block, even while no server listens on it. Other programs may take it.
 *
 * <p>A pool keeps only its newest 20 blocks, which are at most 1,000 ports. An older port may be handed out again
 * whenever nothing listens on it. All claims end with the process.
 */
public final class Ports implements AutoCloseable {
    static final int BLOCK_PORTS = 50;
    /** A long proof gives up its oldest blocks, so that others find room. */
    private static final int CLAIMS_MAX = 20;

    /** Above the peer ports that are stored in the data of earlier releases. */
    private static final int PORT_FIRST = 14_100;

    private static final int PORTS = 15_900;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Ports OF_THIS_PROCESS =
            new Ports(ProcessHandle.current().pid());

    private final Deque<DatagramSocket> claims = new ArrayDeque<>();
    private int nextOffset;

    Ports(long firstBlock) {
        this.nextOffset = Math.floorMod(firstBlock, PORTS / BLOCK_PORTS) * BLOCK_PORTS;
    }

    /** An unused port. No other test or proof gets it while it is among the newest of this process. */
    public static int reserve() {
        return OF_THIS_PROCESS.take();
    }

    synchronized int take() {
        try {
            for (int tries = 0; tries < PORTS; tries++) {
                int port = PORT_FIRST + nextOffset;
                boolean beginsBlock = nextOffset % BLOCK_PORTS == 0;
                boolean ours = !beginsBlock || claim(port);
                nextOffset = (nextOffset + (ours ? 1 : BLOCK_PORTS)) % PORTS;
                if (ours && isFree(port)) return port;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("no loopback", e);
        }
        throw new IllegalStateException("no free loopback port from " + PORT_FIRST + " on");
    }

    private boolean claim(int port) throws IOException {
        try {
            claims.addLast(new DatagramSocket(port, LOOPBACK));
        } catch (BindException taken) {
            return false;
        }
        if (claims.size() > CLAIMS_MAX) claims.removeFirst().close();
        return true;
    }

    private static boolean isFree(int port) throws IOException {
        // The probe must not listen: a process that is being started inherits it, and would keep the server out.
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(LOOPBACK, port));
            return true;
        } catch (BindException taken) {
            return false;
        }
    }

    @Override
    public synchronized void close() {
        claims.forEach(DatagramSocket::close);
    }
}
