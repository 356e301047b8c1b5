package io.binnacle.prove.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A relay on loopback that can be slow or cut. gRPC's own flow control takes whole messages, so a client that used it
 * to be slow would look like one that has stopped reading. Thread-safe.
 */
public final class SlowLink implements AutoCloseable {
    /** What the link passes. */
    public enum Speed {
        FULL,
        /** 128 kB/s each way on each connection. */
        SLOW,
        /** New connections fail. What is sent on the others arrives after the cut, as TCP would repeat it. */
        CUT
    }

    private static final Duration PER_PIECE = Duration.ofMillis(125);
    private static final int PIECE_BYTES = 16_000;
    private static final int BACKLOG = 2048;

    private final InetSocketAddress server;
    private final ServerSocket listener;
    private final Supplier<Speed> speed;

    /** Listens at {@code entrance}. Many threads ask for the speed. */
    public SlowLink(InetSocketAddress entrance, InetSocketAddress server, Supplier<Speed> speed) throws IOException {
        this.speed = speed;
        this.server = server;
        listener = new ServerSocket(entrance.getPort(), BACKLOG, entrance.getAddress());
        Thread.startVirtualThread(this::accept);
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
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
            if (speed.get() == Speed.CUT) return;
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
                boolean slow = speed.get() != Speed.FULL;
                int length = from.getInputStream().read(piece, 0, slow ? PIECE_BYTES : piece.length);
                while (speed.get() == Speed.CUT && !listener.isClosed()) Waiting.pause(PER_PIECE);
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
