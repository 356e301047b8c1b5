package io.binnacle.client;

import io.binnacle.client.dns.NameCache;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import jdk.net.ExtendedSocketOptions;

/** Opens TCP connections with keep-alive enabled, so that the kernel detects dead peers. Thread-safe. */
public final class TcpDialer {
    private static final int PROBE_SECONDS = 15; // idle time and probe interval, as in Go

    private TcpDialer() {}

    /**
     * Connects to the first of the host's addresses that accepts. The timeout, in milliseconds, applies to each
     * address.
     */
    public static Socket dial(String host, int port, int millisMax) throws IOException {
        return dial(host, NameCache.lookUp(host), port, millisMax);
    }

    static Socket dial(String host, InetAddress[] addresses, int port, int millisMax) throws IOException {
        IOException failure = new UnknownHostException(host);
        for (InetAddress address : addresses) {
            Socket socket = new Socket();
            boolean connected = false;
            try {
                socket.setTcpNoDelay(true);
                probe(socket);
                socket.connect(new InetSocketAddress(address, port), millisMax);
                connected = true;
                return socket;
            } catch (IOException e) {
                failure = e;
            } finally {
                if (!connected) socket.close();
            }
        }
        throw failure;
    }

    /** Enables TCP keep-alive, so that a dead peer is detected and middleboxes do not drop an idle connection. */
    public static void probe(Socket socket) throws IOException {
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, PROBE_SECONDS);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, PROBE_SECONDS);
        }
    }
}
