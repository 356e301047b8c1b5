package io.binnacle.client;

import java.io.IOException;
import java.net.Socket;

/**
 * An open way to a server.
 *
 * @param socket what it goes through
 * @param wire the same without encryption
 * @param peer its ends
 */
record Link(Socket socket, Socket wire, Peer peer) implements AutoCloseable {
    /** Ends it although somebody is writing to it, for whom the end of an encrypted one would wait. */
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
            return; // it was of no use any more
        }
    }
}
