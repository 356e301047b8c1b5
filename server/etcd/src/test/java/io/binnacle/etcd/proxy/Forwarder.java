package io.binnacle.etcd.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** A proxy to a local port that delays every new connection, simulating a busy or distant server. */
public final class Forwarder implements AutoCloseable {

    private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();
    private final int target;
    private final long silenceMillis;

    public Forwarder(int target, long silenceMillis) throws IOException {
        this.target = target;
        this.silenceMillis = silenceMillis;
        Thread.ofPlatform().daemon().name("way").start(this::accept);
    }

    public int port() {
        return socket.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket near = socket.accept();
                accepted.add(near);
                Thread.ofVirtual().start(() -> join(near));
            }
        } catch (IOException failed) {
            // closed
        }
    }

    private void join(Socket near) {
        try (near;
                Socket far = new Socket(InetAddress.getLoopbackAddress(), target)) {
            TimeUnit.MILLISECONDS.sleep(silenceMillis);
            Thread back = Thread.ofVirtual().start(() -> copy(far, near));
            copy(near, far);
            back.join();
        } catch (IOException failed) {
            // one side disconnected; the other finds out when its connection closes
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static void copy(Socket from, Socket to) {
        try (InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            in.transferTo(out);
        } catch (IOException failed) {
            // as above
        }
    }

    @Override
    public void close() throws IOException {
        cut();
    }

    /** Closes all connections and refuses new ones. */
    public void cut() throws IOException {
        socket.close();
        for (Socket near : accepted) near.close();
    }
}
