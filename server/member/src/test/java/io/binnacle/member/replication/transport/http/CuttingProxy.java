package io.binnacle.member.replication.transport.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards each connection until a random number of bytes has passed, then resets both ends. */
final class CuttingProxy implements AutoCloseable {

    final AtomicInteger cuts = new AtomicInteger();
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int target;
    private final SplittableRandom random;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private volatile boolean cutting = true;

    CuttingProxy(int target, long seed) throws IOException {
        this.target = target;
        this.random = new SplittableRandom(seed);
        Thread.ofVirtual().start(this::accept);
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /** Stops cutting connections. */
    void calm() {
        cutting = false;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket near = listener.accept();
                Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
                int budget = random.nextInt(100, 60_000);
                pass(near, far, budget);
                pass(far, near, budget);
            } catch (IOException over) {
                // The proxy is closed or its target is temporarily down; move on to the next connection.
            }
        }
    }

    private void pass(Socket from, Socket to, int budget) {
        open.add(from);
        Thread.ofVirtual().start(() -> {
            int left = budget;
            byte[] buffer = new byte[4096];
            try (from;
                    to) {
                InputStream in = from.getInputStream();
                for (int read; (read = in.read(buffer)) >= 0; ) {
                    if (cutting && (left -= read) < 0) {
                        to.getOutputStream().write(buffer, 0, Math.max(0, read + left)); // in the middle of a message
                        cuts.incrementAndGet();
                        return;
                    }
                    to.getOutputStream().write(buffer, 0, read);
                }
            } catch (IOException ended) {
                return; // closed by either end
            } finally {
                open.remove(from);
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : open) socket.close();
    }
}
