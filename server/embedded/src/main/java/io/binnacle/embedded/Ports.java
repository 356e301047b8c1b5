package io.binnacle.embedded;

import io.binnacle.base.url.MemberUrl;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds a cluster's system-chosen ports for as long as it lives, with sockets that are bound but do not listen. Linux
 * lets a member listen beside such a socket, refuses clients while none does, and never chooses the port for anyone
 * else. Guarded by the cluster's lock.
 */
final class Ports implements AutoCloseable {

    private final List<Socket> held = new ArrayList<>();

    /** Returns the listen URL with a reserved port in place of port 0. */
    String resolve(String url) throws IOException {
        MemberUrl read = MemberUrl.again(url);
        if (read.socketFile() || !read.port().equals("0")) return url;
        Socket socket = new Socket(Proxy.NO_PROXY);
        held.add(socket);
        socket.bind(new InetSocketAddress(read.host(), 0));
        socket.setReuseAddress(true); // only now, so that the system chooses a port that nobody shares
        if (!System.getProperty("os.name").equals("Linux")) socket.close(); // elsewhere it would keep the member out
        return url.substring(0, url.lastIndexOf(':') + 1) + socket.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : held) socket.close();
    }
}
