package io.binnacle.base;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Loopback ports for the servers that tests start. */
public final class Ports {
    private static final List<Socket> HELD = new ArrayList<>();

    private Ports() {}

    /**
     * Returns a port that the system chose and gives to nobody else while this JVM lives. A socket that is bound but
     * does not listen holds it: Linux lets a server listen beside that socket, and refuses clients while none does.
     */
    public static synchronized int reserve() throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        HELD.add(socket);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        socket.setReuseAddress(true); // only now, so that the system chooses a port that nobody shares
        return socket.getLocalPort();
    }
}
