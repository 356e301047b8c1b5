package io.binnacle.prove.certificates;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;

/**
 * A socket that ignores failed writes. A server that rejects a handshake may close while its client is still writing;
 * the client then goes on to read the alert, however the two were scheduled.
 */
final class PatientSocket extends Socket {
    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    out.write(bytes, offset, length);
                } catch (SocketException closedByServer) {
                    // the next read reports what the server sent before it closed
                }
            }
        };
    }

    /** Waits for the server to close. Closing first, with bytes unread, would send it a reset to log. */
    void awaitEnd() throws IOException {
        try {
            getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException reset) {
            // also an end
        }
    }
}
