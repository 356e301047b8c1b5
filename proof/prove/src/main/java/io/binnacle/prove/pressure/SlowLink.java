package io.binnacle.prove.pressure;

import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/**
 * A relay on loopback that passes 128 kB/s each way on each connection, for its first seconds. gRPC's own flow
 * control takes whole messages, so a client that used it to be slow would look like one that has stopped reading.
 */
final class SlowLink implements AutoCloseable {
    private static final Duration PER_PIECE = Duration.ofMillis(125);
    private static final int PIECE_BYTES = 16_000;
    private static final int BACKLOG = 2048;

    private final InetSocketAddress server;
    private final ServerSocket listener;
    private final long fastFromNanos;

    SlowLink(InetSocketAddress server, Duration slow) throws IOException {
        this.fastFromNanos = System.nanoTime() + slow.toNanos();
        this.server = server;
        listener = new ServerSocket(0, BACKLOG, server.getAddress());
        Thread.startVirtualThread(this::accept);
    }

    InetSocketAddress address() {
        return new InetSocketAddress(server.getAddress(), listener.getLocalPort());
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> relay(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void relay(Socket client) {
        try (client;
                Socket onward = new Socket(Proxy.NO_PROXY)) {
            onward.setReceiveBufferSize(1 << 16); // or the kernel would read megabytes ahead
            onward.connect(server);
            Thread.startVirtualThread(() -> copy(client, onward));
            copy(onward, client);
        } catch (IOException refused) {
            // the client sees its connection end
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] piece = new byte[4 * PIECE_BYTES];
        try (to) {
            to.setTcpNoDelay(true);
            while (true) {
                boolean slow = System.nanoTime() < fastFromNanos;
                int length = from.getInputStream().read(piece, 0, slow ? PIECE_BYTES : piece.length);
                if (length < 0) return;
                to.getOutputStream().write(piece, 0, length);
                if (slow) Waiting.pause(PER_PIECE.multipliedBy(length).dividedBy(PIECE_BYTES));
            }
        } catch (IOException ended) {
            // closing passes the end on
        }
    }

    /** Connections end with their clients. */
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
