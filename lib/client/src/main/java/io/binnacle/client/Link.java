package io.binnacle.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/**
 * An open connection to a server.
 *
 * @param socket the socket used for I/O
 * @param wire the underlying socket, below any TLS layer
 * @param peer the addresses of both ends
 */
record Link(Socket socket, Socket wire, Peer peer) implements AutoCloseable {
    /** The inbound bytes. A Unix socket cannot tell whether any are waiting, so it never gathers. */
    InputStream input(int gatherMillis) throws IOException {
        InputStream in = socket.getInputStream();
        return gatherMillis == 0 || wire instanceof UnixSocket
                ? in
                : GatheringInput.of(in, wire.getInputStream(), gatherMillis);
    }

    /** Closes the connection even during a write, which closing the TLS socket would wait for. */
    void cut() {
        end(wire);
    }

    @Override
    public void close() {
        end(socket);
    }

    private static void end(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            return; // the socket is being discarded anyway
        }
    }
}
