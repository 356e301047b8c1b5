package io.binnacle.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import jdk.net.ExtendedSocketOptions;

/**
 * Opens TCP connections, and has the kernel find out whether the other end of a silent one is still there. Any thread.
 */
public final class TcpDialer {
    private static final int PROBE_SECONDS = 15; // of silence, and again, as Go's sockets have it

    private TcpDialer() {}

    /** Connects to the first of a name's addresses that accepts a connection; each gets this many milliseconds. */
    public static Socket dial(String host, int port, int millisMax) throws IOException {
        return dial(host, InetAddress.getAllByName(host), port, millisMax);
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

    /**
     * Has a connection probed while it is silent, so that what has vanished is noticed, and nobody on the way forgets
     * what is there.
     */
    public static void probe(Socket socket) throws IOException {
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, PROBE_SECONDS);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, PROBE_SECONDS);
        }
    }
}
